// Hands a mail to a mail server through libcurl. It blocks; any thread.
#pragma once

#include <chrono>
#include <filesystem>
#include <map>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::inline support {

// SECURITY: smtp:// demands STARTTLS. Only a server on this machine, without a login or a CA file, is spoken to in the clear.
struct SmtpServer {
    std::string url;
    std::string user = {};
    std::string password = {};
    std::filesystem::path ca_file = {};  // empty: the system's authorities
    std::chrono::seconds timeout{30};
};

// SECURITY: the server's words may name a recipient, so errors hold only their numbers.
struct SmtpReplies {
    std::string last;
    std::map<std::string, std::string> refused;  // by recipient
};

// Whether it is a well-formed smtp:// or smtps:// URL without a login.
bool is_smtp_url(const std::string& url);

// It succeeds if the server takes the mail for any recipient.
// kBadText if the server refuses this content for good, and kUnreachable for any other failure.
Status send_by_smtp(const SmtpServer& server, const std::string& sender,
                    const std::vector<std::string>& recipients, std::string_view message,
                    const std::stop_token& stop, SmtpReplies* replies = nullptr);

}  // namespace sanquan::inline support
