// Where `sanquan watch` delivers events.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "client/notices/mail.h"
#include "client/notices/notice.h"
#include "ledger/base/result.h"

namespace sanquan::notices {

struct DestinationFlags {
    std::string webhook;
    std::string format = "json";
    std::string secret_file;
    std::string exec;
    std::vector<std::string> mail_to;
    MailSettings mail;
    std::string console;
    unsigned timeout_seconds = 30;

    [[nodiscard]] bool is_for_people() const { return format != "json" || !mail_to.empty(); }
};

// Makes one attempt. The caller retries after any failure.
using Destination = std::function<Result<Handover>(WatchEvents events)>;

// Without any flag, the destination takes each event and does nothing. kBadRequest, kIo.
Result<Destination> open_destination(const DestinationFlags& flags, const NoticeStyle& style);

// Sends one event of the type "test", and returns the receiver's answer. kIo, also if only one mailbox refuses; kBadRequest.
Result<std::string> send_test_notice(const DestinationFlags& flags, const Language& language);

// Posts each event with an HMAC and expects a 2xx status, or tells a chat robot. kBadRequest (URL, secret), kIo.
Result<Destination> open_webhook(const DestinationFlags& flags, const NoticeStyle& style);

// Runs `command` in a shell with the event on standard input, and expects exit code 0.
Destination make_command_destination(const std::string& command, std::chrono::seconds timeout);

}  // namespace sanquan::notices
