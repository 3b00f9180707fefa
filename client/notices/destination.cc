#include "client/notices/destination.h"

#include <algorithm>
#include <boost/json/object.hpp>

#include "client/support/http/curl.h"
#include "client/support/visible.h"
#include "ledger/crypto/random.h"

namespace sanquan::notices {
namespace {

std::string refusals_text(const std::map<std::string, std::string>& refused) {
    std::string text;
    for (const auto& [address, reply] : refused) {
        text += fmt::format("{}{}: {}", text.empty() ? "" : "; ", address, visible(reply));
    }
    return text;
}

Result<Destination> open_mail_destination(const DestinationFlags& flags, const NoticeStyle& style) {
    SANQUAN_TRY_ASSIGN(auto mailer, open_mailer(style, flags.mail));
    mailer.server.timeout = std::chrono::seconds(flags.timeout_seconds);
    for (const std::string& address : flags.mail_to) {
        SANQUAN_TRY(check_mail_address(style, address));
    }
    return Destination([mailer, style, to = MailRecipients{flags.mail_to}](
                           WatchEvents events) -> Result<Handover> {
        const std::size_t count = std::min(events.size(), kNoticeEventsMax);
        SmtpReplies replies;
        Status sent = mailer.send_events(to, style, events.first(count), {}, &replies);
        if (!sent && !replies.refused.empty()) {
            sent.error().context += fmt::format(" ({})", refusals_text(replies.refused));
        } else if (!sent && replies.last >= "400") {
            sent.error().context += fmt::format(" ({})", visible(replies.last));
        }
        SANQUAN_TRY(sent);
        return Handover{count, replies.last, replies.refused};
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
    return Destination([](WatchEvents) -> Result<Handover> { return Handover(); });
}

Result<std::string> send_test_notice(const DestinationFlags& flags, const Language& language) {
    if (flags.webhook.empty() && flags.mail_to.empty() && flags.exec.empty()) {
        return fail(Code::kBadRequest,
                    language.say("--test needs a receiver: --mail-to, --webhook or --exec",
                                 "--test 须指定接收方：--mail-to、--webhook 或 --exec"));
    }
    SANQUAN_TRY_ASSIGN(const auto destination,
                       open_destination(flags, {language, "", flags.console}));
    // A receiver drops an id that it has seen.
    const boost::json::value event = boost::json::object{
        {"id", "test/" + to_hex(random_bytes(8))},
        {"type", "test"},
        {"text", language.say("This is a test. Notices reach you, and you need not do anything.",
                              "这是一条测试通知，表明通知可以送达，无需处理。")},
        {"data", boost::json::object()}};
    const auto taken = destination(WatchEvents(&event, 1));
    if (!taken) {
        return fail(Code::kIo, taken.error().context);
    }
    if (!taken->refused.empty()) {
        return fail(
            Code::kIo,
            language.say("the mail server took the test for all mailboxes except {0}",
                         "邮件服务器拒收以下邮箱，其余已接收：{0}", refusals_text(taken->refused)));
    }
    return visible(taken->answer);
}

}  // namespace sanquan::notices
