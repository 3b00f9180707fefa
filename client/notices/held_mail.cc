#include "client/notices/held_mail.h"

#include <algorithm>

#include "client/support/visible.h"

namespace sanquan::notices {
namespace {

Status send_to_mailbox(DestinationFlags flags, const NoticeStyle& style, const std::string& address,
                       boost::json::array& events) {
    flags.mail_to = {address};
    SANQUAN_TRY_ASSIGN(const auto destination, open_destination(flags, style));
    while (!events.empty()) {
        SANQUAN_TRY_ASSIGN(const auto taken,
                           destination(WatchEvents(events.data(), events.size())));
        events.erase(events.begin(), events.begin() + taken.events);
    }
    return {};
}

}  // namespace

void hold_refused_mail(const Session& session, const Handover& handover, WatchState& state) {
    for (const auto& [address, reply] : handover.refused) {
        boost::json::array& held = state.held_mail[address];
        held.insert(held.end(), state.outbox.begin(), state.outbox.begin() + handover.events);
        held.erase(held.begin(), held.end() - std::min(held.size(), kHeldEventsMax));
        session.warn(session.say(
            "The mail server refused {0} ({1}). Its mail is kept for another try.",
            "邮件服务器拒收 {0}（{1}），其邮件已保留，稍后重试。", address, visible(reply)));
    }
}

void send_held_mail(const Session& session, const DestinationFlags& flags, const NoticeStyle& style,
                    WatchState& state) {
    for (auto& [address, events] : state.held_mail) {
        if (std::ranges::count(flags.mail_to, address) == 0) {
            events.clear();
        } else if (const Status sent = send_to_mailbox(flags, style, address, events); !sent) {
            session.warn(sent.error().context);
        }
    }
    std::erase_if(state.held_mail, [](const auto& held) { return held.second.empty(); });
}

}  // namespace sanquan::notices
