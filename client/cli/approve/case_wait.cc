// Reads the cases of one run, and waits for them to arrive or to ripen. It sleeps in the caller's thread.

#include <algorithm>
#include <chrono>
#include <iostream>
#include <iterator>
#include <optional>
#include <thread>
#include <utility>

#include "client/cli/approve/case_session.h"
#include "client/support/patience.h"

namespace sanquan::cli {
namespace {

using WaitClock = std::chrono::steady_clock;

// A block's time comes from a validator's clock, which may be a little behind this one.
constexpr std::uint64_t kRipenessMarginMs = 100;
constexpr std::uint64_t kShortNoticeMs = 10'000;
constexpr WaitClock::duration kQueuePauseMin = std::chrono::milliseconds(200);
constexpr WaitClock::duration kQueuePauseMax = std::chrono::seconds(15);

void sit_out_short_notices(Context& context, const OfficeQueue& queue) {
    const TimeMs now = ripeness_time(context);
    std::uint64_t wait_ms = 0;
    for (const OfficeCase& one : queue.cases) {
        if (one.ripe > now && one.ripe.value - now.value <= kShortNoticeMs) {
            wait_ms = std::max(wait_ms, one.ripe.value - now.value);
        }
    }
    if (wait_ms > 0 && !context.json) {
        std::cerr << context.say("waiting {0} s for the public notice to end\n",
                                 "等待公示期满，约 {0} 秒\n", (wait_ms + 999) / 1'000);
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(wait_ms));
}

std::string waiting_line(const Context& context, const OfficeQueue& queue, TimeMs now) {
    std::optional<TimeMs> first;
    for (const OfficeCase& one : queue.cases) {
        if (one.ripe > now) {
            first = std::min(first.value_or(one.ripe), one.ripe);
        }
    }
    return first ? context.say("waiting for the public notice to end at {0}; Ctrl-C stops\n",
                               "等待公示于 {0} 期满；按 Ctrl-C 结束\n",
                               time_text(*first, context.zone))
                 : context.say("waiting for a case; Ctrl-C stops\n",
                               "等待事项到达；按 Ctrl-C 结束\n");
}

}  // namespace

TimeMs ripeness_time(Context& context) {
    return TimeMs{context.ledger_time().value - kRipenessMarginMs};
}

Result<OfficeQueue> await_cases(Context& context, client::LedgerClient& ledger,
                                const ApproveFlags& flags) {
    std::set<std::string> subjects;
    std::ranges::transform(flags.names, std::inserter(subjects, subjects.end()), subject_of_name);
    const Poll poll(Poll::kForever, kQueuePauseMin, kQueuePauseMax);
    std::string told;
    while (true) {
        const auto asked = WaitClock::now();
        auto queue = subjects.empty() ? load_office_queue(context, ledger, ripeness_time(context),
                                                          flags.limit, flags.from)
                                      : load_named_cases(context, ledger, subjects);
        // This reads the whole inbox, so a wait does it only once.
        if (queue && subjects.empty() && flags.from.empty() && told.empty()) {
            SANQUAN_TRY(add_extension_cases(context, ledger, flags.limit, *queue));
        }
        const auto reading = WaitClock::now() - asked;
        // A node that restarts must not end a wait of days.
        if (!queue && (told.empty() || info(queue.error().code).group != CodeGroup::kOperating)) {
            return queue;
        }
        std::string line = context.say("waiting for a node to answer\n", "等待节点应答\n");
        if (queue) {
            if (!flags.refuse) {
                sit_out_short_notices(context, *queue);
            }
            const TimeMs now = ripeness_time(context);
            const auto ready = std::ranges::count_if(queue->cases, [&](const OfficeCase& one) {
                return flags.refuse || one.ripe <= now;
            });
            // A named case that is not there was decided already, or is another office's, and may never come.
            const std::size_t wanted =
                subjects.empty() ? std::max<std::size_t>(1, flags.all ? queue->cases.size() : 0)
                                 : queue->cases.size();
            if (!flags.wait || std::cmp_greater_equal(ready, wanted)) {
                return queue;
            }
            line = waiting_line(context, *queue, now);
        }
        if (std::exchange(told, line) != line && !context.json) {
            std::cerr << line;
        }
        std::this_thread::sleep_for(reading + poll.pause_after(poll.waited()));
    }
}

}  // namespace sanquan::cli
