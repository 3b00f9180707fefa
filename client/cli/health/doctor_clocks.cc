// Finds wrong clocks by majority, because the first node, or this machine, may be the one that is wrong.
#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <map>

#include "client/cli/health/doctor.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// Half of what validators accept of a proposal by default (consensus.clock_drift_ms).
constexpr std::int64_t kClockApartMs = 250;
constexpr std::int64_t kProposalLateMs = -5'000;  // includes the time on the wire

Finding wrong_clock(const std::string& subject, std::int64_t ahead_ms) {
    // A node may report the most negative number, on which std::abs would overflow.
    const std::string span_ms = std::to_string(ahead_ms).substr(ahead_ms < 0 ? 1 : 0);
    return {true,
            subject,
            ahead_ms > 0 ? bilingual("its clock is {0} ms ahead of most other clocks",
                                     "其时钟比多数时钟快 {0} 毫秒", span_ms)
                         : bilingual("its clock is {0} ms behind most other clocks",
                                     "其时钟比多数时钟慢 {0} 毫秒", span_ms),
            {"run timedatectl set-ntp true on that machine",
             "请在该机器上执行 timedatectl set-ntp true"}};
}

// How far ahead each leader's last proposal seemed to one node.
std::map<std::string, std::int64_t> load_skews(const NodeState& witness) {
    constexpr std::string_view kMetric = "sanquan_clock_skew_ms{leader=\"";
    client::HttpRequest request;
    request.target = "/metrics";
    const auto answer =
        client::HttpClient(witness.address).request(request, std::chrono::seconds(5));
    const std::string text = answer ? answer->body : std::string();
    std::map<std::string, std::int64_t> skews;
    for (auto at = text.find(kMetric); at != std::string::npos; at = text.find(kMetric, at)) {
        const auto name = at + kMetric.size();
        at = text.find("\"} ", name);
        if (at != std::string::npos) {
            std::from_chars(text.data() + at + 3, text.data() + text.size(),
                            skews[visible(text.substr(name, at - name))]);
        }
    }
    return skews;
}

// For leaders that did not tell their time: those outside the profile, and those of the first release.
void check_proposal_times(const std::vector<NodeState>& states, Findings& findings) {
    std::map<std::string, std::vector<std::int64_t>> skews;
    for (const NodeState& state : states) {
        if (state.answered) {
            for (const auto& [leader, ahead] : load_skews(state)) {
                skews[leader].push_back(ahead);
            }
        }
    }
    for (auto& [leader, seen] : skews) {
        const auto asked = std::ranges::find(states, leader, &NodeState::name);
        std::ranges::sort(seen);
        const bool most_agree =
            seen[(seen.size() - 1) / 2] > kClockApartMs || seen[seen.size() / 2] < kProposalLateMs;
        if (most_agree && (asked == states.end() || (asked->answered && !asked->clock))) {
            findings.push_back(wrong_clock(leader, seen[seen.size() / 2]));
        }
    }
}

}  // namespace

void check_clocks(const std::vector<NodeState>& states, Findings& findings) {
    // This machine comes first, so it wins a tie.
    std::vector<std::pair<std::string, ClockReading>> clocks{{"this machine", {}}};
    for (const NodeState& state : states) {
        if (state.clock) {
            clocks.emplace_back(state.address.name, *state.clock);
        }
    }
    const auto supporters = [&](const auto& one) {
        return std::ranges::count_if(clocks, [&](const auto& other) {
            return std::abs(one.second.ahead_ms - other.second.ahead_ms) <= kClockApartMs;
        });
    };
    const ClockReading common = std::ranges::max_element(clocks, {}, supporters)->second;
    for (const auto& [name, reading] : clocks) {
        const std::int64_t ahead = reading.ahead_ms - common.ahead_ms;
        if (std::abs(ahead) > kClockApartMs + reading.error_ms + common.error_ms) {
            findings.push_back(wrong_clock(name, ahead));
        }
    }
    check_proposal_times(states, findings);
}

}  // namespace sanquan::cli
