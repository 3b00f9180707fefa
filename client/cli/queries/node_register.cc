#include "client/cli/queries/node_register.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/cli/queries/node_status.h"
#include "client/support/answer.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr auto kStatusTimeout = std::chrono::milliseconds(5'000);
constexpr int kTries = 5;

Result<ListedNode> read_entry(const json::object& entry) {
    wire::NodeRecord node;
    if (member_object(entry, "node").empty() || !read_record(member_object(entry, "node"), node)) {
        return fail(Code::kBadAnswer, "an entry of /v1/nodes has no valid node");
    }
    ListedNode listed;
    listed.name = member_text(entry, "name");
    listed.organisation = node.organisation();
    listed.address = node.address();
    listed.ready_height = node.ready_height();
    listed.has_vote_key = node.has_vote_key();
    listed.removed = node.removed_ms() != 0;
    listed.validator_now = member_is_true(entry, "validator_now");
    listed.validator_next = member_is_true(entry, "validator_next");
    listed.tls_pins = member_texts(entry, "node.tls_keys");
    return listed;
}

// The state root after block `height`, which stands in the next block's header.
Result<std::string> root_after(const Chain& chain, const client::NodeAddress& node,
                               std::uint64_t height) {
    client::LedgerClient ledger(chain, {node});
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.get("/v1/headers/" + std::to_string(height + 1)));
    const std::string root = member_text(answer, "header.state_root");
    return !root.empty() ? Result<std::string>(root)
                         : fail(Code::kBadAnswer, node.name + " did not return a header");
}

struct Witness {
    std::string node;
    std::string state_root;
};

// What another node says of the state after that height; kUnreachable while nobody has got there.
Result<Witness> find_witness(const Chain& chain, const std::vector<NodeState>& others,
                             std::uint64_t height) {
    for (const auto& other : others) {
        if (other.answered && other.height == height) {
            return Witness{other.address.name, other.state_root};
        }
        if (other.answered && other.height > height) {
            SANQUAN_TRY_ASSIGN(auto root, root_after(chain, other.address, height));
            return Witness{other.address.name, std::move(root)};
        }
    }
    return fail(Code::kUnreachable,
                "no other node of the profile has answered for height " + std::to_string(height));
}

}  // namespace

const ListedNode* NodeRegister::find(const std::string& name) const {
    const auto found = std::find_if(nodes.begin(), nodes.end(),
                                    [&](const auto& node) { return node.name == name; });
    return found == nodes.end() ? nullptr : &*found;
}

Result<NodeRegister> read_node_register(client::LedgerClient& ledger) {
    NodeRegister all;
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(
            const auto page,
            ledger.get("/v1/nodes?limit=500" + (cursor.empty() ? "" : "&cursor=" + cursor)));
        if (!page.contains("nodes") || !page.contains("stamp")) {
            return fail(Code::kBadAnswer, "/v1/nodes did not return a list");
        }
        for (const auto& value : member_objects(page, "nodes")) {
            SANQUAN_TRY_ASSIGN(auto node, read_entry(value));
            all.nodes.push_back(std::move(node));
        }
        all.height = stamp_height(page);
        cursor = member_text(page, "next_cursor");
    } while (!cursor.empty());
    return all;
}

Status observe_readiness(Context& context, wire::ReportReadiness& report) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::vector<client::NodeAddress> own;
    std::vector<client::NodeAddress> others;
    for (const auto& node : profile->nodes) {
        (node.name == report.node() ? own : others).push_back(node);
    }
    if (own.empty()) {
        return fail(Code::kBadProfile,
                    "the profile does not know the node '" + report.node() +
                        "'; run this with the profile of its own folder, or give --height and "
                        "--state-root");
    }
    Result<Witness> witness = fail(Code::kUnreachable);
    // The node may be a block ahead of whoever is asked.
    for (int tried = 0; tried < kTries && !witness; ++tried) {
        const NodeState state = ask_nodes(own, kStatusTimeout).front();
        if (!state.answered) {
            return fail(Code::kUnreachable, report.node() + " does not answer: " + state.failure);
        }
        witness = find_witness(profile->chain, ask_nodes(others, kStatusTimeout), state.height);
        if (witness && witness->state_root != state.state_root) {
            return fail(
                Code::kDiverged,
                fmt::format("{0} has a different state at height {1} than {2}; it must not vote",
                            report.node(), state.height, witness->node));
        }
        SANQUAN_TRY_ASSIGN(const Bytes root, from_hex(state.state_root));
        report.set_height(state.height);
        report.set_state_root(root);
    }
    return witness ? Status() : tl::unexpected(witness.error());
}

}  // namespace sanquan::cli
