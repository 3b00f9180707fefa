#include "client/cli/watch/reminders.h"

#include <algorithm>
#include <array>
#include <boost/json/value.hpp>
#include <cstdint>
#include <utility>

#include "client/support/answer.h"

namespace sanquan::cli {
namespace {

// Three days reach across a weekend.
constexpr std::uint64_t kReminderLeadMs = 3 * 86'400'000ULL;

constexpr auto kDecidedBySilence =
    std::to_array<std::string_view>({"accept", "check-copy", "deposit-ends", "judge-answer",
                                     "refer", "ruling", "appeal", "revoked"});

}  // namespace

bool silence_decides(std::string_view kind) {
    return std::ranges::find(kDecidedBySilence, kind) != kDecidedBySilence.end();
}

boost::json::array take_due_reminders(const boost::json::array& rows, TimeMs now,
                                      boost::json::object& schedule) {
    boost::json::array due;
    boost::json::object open;
    for (const auto& value : rows) {
        const auto& row = value.get_object();
        const std::uint64_t deadline = member_number(row, "deadline");
        if (!silence_decides(member_text(row, "kind")) || deadline <= now.value) {
            continue;
        }
        const std::string id = member_text(row, "id");
        const auto* known = schedule.if_contains(id);
        boost::json::error_code ignored;
        std::uint64_t remind_at =
            known != nullptr ? known->to_number<std::uint64_t>(ignored)
                             : deadline - std::min(kReminderLeadMs, (deadline - now.value) / 2);
        if (remind_at <= now.value) {
            due.push_back(value);
            // Nobody is reminded from the deadline on, so this was the only reminder.
            remind_at = deadline;
        }
        open[id] = remind_at;
    }
    schedule = std::move(open);
    return due;
}

}  // namespace sanquan::cli
