#include "client/notices/reminders.h"

#include <algorithm>
#include <array>
#include <boost/json/value.hpp>
#include <cstdint>
#include <utility>

namespace sanquan::notices {
namespace {

// Three days reach across a weekend.
constexpr std::uint64_t kReminderLeadMs = 3 * 86'400'000ULL;

constexpr auto kDecidedBySilence =
    std::to_array<std::string_view>({"accept", "check-copy", "deposit-ends", "judge-answer",
                                     "refer", "ruling", "appeal", "revoked", "reveal"});

}  // namespace

bool silence_decides(std::string_view kind) {
    return std::ranges::find(kDecidedBySilence, kind) != kDecidedBySilence.end();
}

std::vector<api::FeedRow> take_due_reminders(const std::vector<api::FeedRow>& rows, TimeMs now,
                                             boost::json::object& schedule) {
    std::vector<api::FeedRow> due;
    boost::json::object open;
    for (const auto& row : rows) {
        const std::uint64_t deadline = row.deadline();
        if (!silence_decides(row.kind()) || deadline <= now.value) {
            continue;
        }
        const std::string id = row.id();
        const auto* known = schedule.if_contains(id);
        boost::json::error_code ignored;
        std::uint64_t remind_at =
            known != nullptr ? known->to_number<std::uint64_t>(ignored)
                             : deadline - std::min(kReminderLeadMs, (deadline - now.value) / 2);
        if (remind_at <= now.value) {
            due.push_back(row);
            // Nobody is reminded from the deadline on, so this was the only reminder.
            remind_at = deadline;
        }
        open[id] = remind_at;
    }
    schedule = std::move(open);
    return due;
}

}  // namespace sanquan::notices
