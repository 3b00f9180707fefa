#include "client/notices/restored_ledger.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "client/api/requests.h"
#include "client/notices/sources.h"
#include "client/support/answer.h"
#include "ledger/display/time_text.h"

namespace sanquan::notices {
namespace {

// The ids of rows and alerts begin with their block's height.
std::uint64_t height_in_id(const std::string& id) { return std::strtoull(id.c_str(), nullptr, 10); }

bool is_after_block(const boost::json::object& event, std::uint64_t kept) {
    const std::string type = member_text(event, "type");
    return type == "waiting" || type == "reminder" ||
           height_in_id(member_text(event, "data.id")) > kept;
}

void drop_void_events(boost::json::array& events, std::uint64_t kept) {
    const auto lost = std::ranges::remove_if(
        events, [&](const auto& event) { return is_after_block(event.get_object(), kept); });
    events.erase(lost.begin(), lost.end());
}

void move_back(JournalPosition& position, std::uint64_t kept) {
    // Pages that were half read are read again.
    position = {std::min(position.height, kept), ""};
}

}  // namespace

void queue_event(boost::json::object event, WatchState& state) {
    for (std::size_t number = state.restores.size(); number > 0; --number) {
        if (is_after_block(event, state.restores[number - 1])) {
            event["id"] = member_text(event, "id") + '~' + std::to_string(number);
            break;
        }
    }
    state.outbox.push_back(std::move(event));
}

Error explain_restore(const Session& session, client::LedgerClient& ledger,
                      const WatchState& state) {
    // The blocks that replace the lost ones were made later than any of them.
    const auto last_older =
        api::get_block_at_time(ledger, rfc3339_text(TimeMs{state.position.time_ms}, Zone{0}));
    const std::string kept =
        last_older ? std::to_string(std::min(last_older->height(), state.position.height - 1))
                   : session.say("HEIGHT", "高度");
    return {Code::kHistoryChanged,
            session.say("the ledger no longer has block {0}, so events that were delivered may be "
                        "void. The last block of the backup seems to be {1}.\n"
                        "  Check that with the operators, and run this command again with "
                        "--resume-after {1} --once.",
                        "账本已不含区块 {0}，已推送的事件可能作废。备份的最后一个区块应为 {1}。\n"
                        "  请向运维方核实，然后加上 --resume-after {1} --once 重新运行本命令。",
                        state.position.height, kept)};
}

void resume_after(const Session& session, std::uint64_t kept, WatchState& state) {
    const std::uint64_t lost = state.position.height;
    state.position = {kept};
    state.restores.push_back(kept);
    move_back(state.payments, kept);
    move_back(state.orders, kept);
    if (height_in_id(state.alerts_cursor) > kept) {
        state.alerts_cursor = alerts_cursor_after(kept);
    }
    // The ledger gives the ids of lost orders and cases to new ones, so every open task is announced again.
    state.waiting.clear();
    state.reminders.clear();
    state.waiting_height = 0;
    drop_void_events(state.outbox, kept);
    for (auto& held : state.held_mail) {
        drop_void_events(held.second, kept);
    }
    state.outbox.push_back(boost::json::object{
        {"id", "restore/" + std::to_string(state.restores.size())},
        {"type", "restore"},
        {"text",
         session.say("The ledger was restored. Earlier events of blocks {0} to {1} are void.",
                     "账本已从备份恢复，此前推送的第 {0} 至 {1} 号区块的事件作废。", kept + 1,
                     lost)},
        {"data", {{"kept_height", std::to_string(kept)}, {"lost_height", std::to_string(lost)}}}});
}

}  // namespace sanquan::notices
