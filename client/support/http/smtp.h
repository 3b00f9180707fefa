// Hands a mail to a mail server through libcurl. It blocks; any thread.
#pragma once

#include <chrono>
#include <filesystem>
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

// Whether it is a well-formed smtp:// or smtps:// URL without a login.
bool is_smtp_url(const std::string& url);

// kBadText if the server refuses this content for good, and kUnreachable for any other failure.
Status send_by_smtp(const SmtpServer& server, const std::string& sender,
                    const std::vector<std::string>& recipients, std::string_view message,
                    const std::stop_token& stop);

}  // namespace sanquan::inline support
