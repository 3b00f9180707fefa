#include "client/notices/destination.h"

#include <algorithm>

#include "client/support/http/curl.h"

namespace sanquan::notices {
namespace {

Result<Destination> open_mail_destination(const DestinationFlags& flags, const NoticeStyle& style) {
    SANQUAN_TRY_ASSIGN(auto mailer, open_mailer(style, flags.mail));
    mailer.server.timeout = std::chrono::seconds(flags.timeout_seconds);
    for (const std::string& address : flags.mail_to) {
        SANQUAN_TRY(check_mail_address(style, address));
    }
    return Destination([mailer, style, to = MailRecipients{flags.mail_to}](
                           WatchEvents events) -> Result<std::size_t> {
        const std::size_t count = std::min(events.size(), kNoticeEventsMax);
        SANQUAN_TRY(mailer.send_events(to, style, events.first(count)));
        return count;
    });
}

}  // namespace

Result<Destination> open_destination(const DestinationFlags& flags, const NoticeStyle& style) {
    if (!flags.console.empty() && !is_web_url(flags.console)) {
        return fail(Code::kBadRequest, style.say("--console needs an https:// or http:// URL",
                                                 "--console 须为 https:// 或 http:// 开头的网址"));
    }
    if (!flags.webhook.empty()) {
        return open_webhook(flags, style);
    }
    if (!flags.mail_to.empty()) {
        return open_mail_destination(flags, style);
    }
    if (!flags.exec.empty()) {
        return make_command_destination(flags.exec, std::chrono::seconds(flags.timeout_seconds));
    }
    return Destination([](WatchEvents) -> Result<std::size_t> { return 1U; });
}

}  // namespace sanquan::notices
