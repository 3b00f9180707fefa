// Asks the nodes for `status` and `doctor`, and asks again while their answers are about to change.
#include <algorithm>

#include "client/cli/health/survey.h"
#include "client/support/patience.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

constexpr auto kSettlingPatience = std::chrono::seconds(3);
constexpr auto kSettlingPause = std::chrono::milliseconds(200);
// By then a node has noticed that a peer is cut off (node/net/silent_link.h).
constexpr auto kPartitionShows = std::chrono::milliseconds(4'500);

std::vector<NodeState> ask_until_met(const std::vector<client::NodeAddress>& nodes) {
    for (const Poll poll(kSettlingPatience, kSettlingPause);;) {
        auto states = ask_nodes(nodes, kSettlingPatience);
        const bool may_settle = std::ranges::all_of(states, &NodeState::answered) &&
                                std::ranges::any_of(states, &NodeState::is_starting);
        if (!may_settle || make_survey(states).symptoms.empty() || !poll.again()) {
            return states;
        }
    }
}

bool quorum_rests_on_silent_nodes(const std::vector<NodeState>& states) {
    const auto quorum = make_survey(states).quorum;
    return quorum && quorum->margin() >= 0 && quorum->voting < quorum->needed + quorum->unanswering;
}

void renew_answers(std::vector<NodeState>& states) {
    std::vector<client::NodeAddress> answering;
    for (const NodeState& state : states) {
        if (state.answered) {
            answering.push_back(state.address);
        }
    }
    auto answers = ask_nodes(answering, kSettlingPatience);
    auto next = answers.begin();
    for (NodeState& state : states) {
        if (state.answered) {
            state = std::move(*next++);
        }
    }
}

}  // namespace

std::vector<NodeState> ask_settled_nodes(const std::vector<client::NodeAddress>& nodes) {
    const Wait wait("waiting for nodes that have not answered", "正在等待尚未应答的节点");
    const Poll poll(kPartitionShows, kSettlingPause);
    auto states = ask_until_met(nodes);
    for (bool has_time = true; has_time && quorum_rests_on_silent_nodes(states);) {
        has_time = poll.again();
        renew_answers(states);
    }
    return states;
}

}  // namespace sanquan::cli
