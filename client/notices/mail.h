// Sends notices by e-mail, for `sanquan watch` and the portal. It blocks; any thread.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "client/notices/notice.h"
#include "client/support/http/smtp.h"
#include "ledger/base/result.h"

namespace sanquan::notices {

struct MailSettings {
    std::string server;
    std::string from;
    std::filesystem::path login_file;  // the user's name and the password, on two lines
    std::filesystem::path ca_file;
};

struct MailRecipients {
    std::vector<std::string> addresses;
    std::string stop_link = {};  // of a subscription
};

struct Mailer {
    SmtpServer server;
    std::string from;

    // The message as RFC 5322 has it.
    [[nodiscard]] std::string compose(const MailRecipients& to, const Notice& notice) const;
    // Both fail as send_by_smtp does.
    Status send(const MailRecipients& to, const Notice& notice, const std::stop_token& stop = {},
                SmtpReplies* replies = nullptr) const;
    Status send_events(const MailRecipients& to, const NoticeStyle& style, WatchEvents events,
                       const std::stop_token& stop = {}, SmtpReplies* replies = nullptr) const;
};

// kBadRequest, kIo.
Result<Mailer> open_mailer(const Language& language, const MailSettings& settings);

// SECURITY: only one plain address passes, so it can add no header, command, route or second recipient. kBadRequest.
Status check_mail_address(const Language& language, std::string_view address);

}  // namespace sanquan::notices
