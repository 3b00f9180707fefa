#include "client/cli/queries/root_comparison.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <set>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/shell/command.h"
#include "client/support/visible.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

constexpr auto kHeaderTimeout = std::chrono::seconds(3);

using RootsByHeight = std::map<std::uint64_t, std::string>;

RootsByHeight roots_of(const NodeState& state, const std::set<std::uint64_t>& heights) {
    if (!state.answered) {
        return {};
    }
    RootsByHeight roots{{state.height, state.state_root}};
    client::HttpClient http(state.address);
    for (auto height = heights.begin(); *height < state.height; ++height) {
        client::HttpRequest request;
        request.target = api::GetHeader(*height + 1).target();  // it has its parent's root
        const auto response = http.request(request, kHeaderTimeout);
        if (!response) {
            break;
        }
        const auto body = parse_strict_json(response->body);
        if (response->status == 200 && body && body->is_object()) {
            if (const auto answer = api::HeaderAnswer::read(body->get_object())) {
                roots[*height] = answer->header().state_root();
            }
        }
    }
    return roots;
}

std::string node_names(const std::vector<std::string>& nodes) {
    std::string text;
    for (const std::string& node : nodes) {
        text.append(text.empty() ? "" : ", ").append(node);
    }
    return text;
}

}  // namespace

std::vector<std::string> Disagreement::dissenters() const {
    std::vector<std::string> found;
    for (const auto& group : nodes_by_root) {
        const auto rivals = [&](const auto& other) {
            return other.first != group.first && other.second.size() >= group.second.size();
        };
        if (std::ranges::any_of(nodes_by_root, rivals)) {
            found.insert(found.end(), group.second.begin(), group.second.end());
        }
    }
    return found;
}

std::vector<Disagreement> find_disagreements(const std::vector<NodeState>& states) {
    std::set<std::uint64_t> heights;
    for (const NodeState& state : states) {
        if (state.answered) {
            heights.insert(state.height);
        }
    }
    std::vector<std::future<RootsByHeight>> asked;
    asked.reserve(states.size());
    for (const NodeState& state : states) {
        asked.push_back(std::async(std::launch::async, [&] { return roots_of(state, heights); }));
    }
    std::map<std::uint64_t, Disagreement> claims;
    for (std::size_t i = 0; i < states.size(); ++i) {
        for (const auto& [height, root] : asked[i].get()) {
            claims[height].nodes_by_root[root].push_back(states[i].address.name);
        }
    }
    std::vector<Disagreement> found;
    for (auto& [height, claim] : claims) {
        if (claim.nodes_by_root.size() > 1) {
            claim.height = height;
            found.push_back(std::move(claim));
        }
    }
    return found;
}

std::string disagreement_text(const Context& context, const Disagreement& disagreement) {
    std::string text = paint(context, 'r',
                             context.say("State roots differ at height {0}",
                                         "状态根不一致，高度 {0}", disagreement.height)) +
                       '\n';
    for (const auto& [root, nodes] : disagreement.nodes_by_root) {
        text.append("  ").append(visible(root)).append("  ").append(node_names(nodes)).append("\n");
    }
    return text +
           context.say("Keep the data directory, and run `sanquan-node verify-data` on: {0}\n",
                       "请保留数据目录，并对以下节点运行 `sanquan-node verify-data`：{0}\n",
                       node_names(disagreement.dissenters()));
}

}  // namespace sanquan::cli
