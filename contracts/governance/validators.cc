// SetValidators: whose votes certify the blocks of the next epoch.
//
// Rules read facts of the ledger alone (D7): that a node is up is what its organisation has reported lately. A newcomer that
// is down would cost the set a vote from its first block on; without a quorum that is up the chain would stop there for ever.
#include <algorithm>
#include <set>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/governance/epochs.h"
#include "contracts/governance/governance.h"
#include "contracts/governance/nodes.h"
#include "contracts/parties/key_records.h"
#include "ledger/base/quorum.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// Three cannot survive a fault; one alone is a ledger without the claim to.
constexpr int kFaultTolerantMin = 4;

std::set<std::string> names_in(const ValidatorSet& set) {
    std::set<std::string> names;
    for (const Validator& validator : set.validators) {
        names.insert(validator.name);
    }
    return names;
}

// Every newcomer and a quorum of all have reported lately.
Verdict check_ready(const wire::SetValidators& change, const std::set<std::string>& present,
                    const ReadView& view, const Context& context) {
    std::vector<Fact> late;
    bool newcomer_is_late = false;
    for (const std::string& name : change.nodes()) {
        const auto node = load_existing<wire::NodeRecord>(view, keys::node(name));
        if (!is_recent(view, context, node.ready_height())) {
            newcomer_is_late = newcomer_is_late || !present.contains(name);
            late.push_back(fact("late", name + (present.contains(name) ? "" : " (new)")));
        }
    }
    const auto all = static_cast<std::uint64_t>(change.nodes_size());
    const std::uint64_t quorum = quorum_of(all);
    if (!newcomer_is_late && all - late.size() >= quorum) {
        return kPass;
    }
    return refuse(Code::kNodeNotReady, std::move(late),
                  {fact("ready_at_least", quorum), fact("late_new_nodes", "none"),
                   parameter_fact(view, context, Parameter::kReadinessBlocks)});
}

}  // namespace

Verdict check_shape(const wire::SetValidators& change) {
    const int count = change.nodes_size();
    const std::set<std::string> different(change.nodes().begin(), change.nodes().end());
    const bool fits = (count == 1 || count >= kFaultTolerantMin) &&
                      count <= static_cast<int>(limits::kValidatorsMax) &&
                      different.size() == static_cast<std::size_t>(count);
    return fits ? kPass
                : refuse(Code::kBadValidatorSet,
                         {fact("nodes", static_cast<std::uint64_t>(count)),
                          fact("different", static_cast<std::uint64_t>(different.size()))});
}

Verdict check_validators(const google::protobuf::RepeatedPtrField<std::string>& nodes,
                         const ReadView& view, const Context& context) {
    if (nodes.size() == 1 && epoch_at(view, context.height).validators.validators.size() != 1) {
        return refuse(Code::kBadValidatorSet, {fact("nodes", std::uint64_t{1})},
                      {fact("nodes_at_least", static_cast<std::uint64_t>(kFaultTolerantMin))});
    }
    for (const std::string& name : nodes) {
        const auto node = find_node(view, name);
        if (!node) {
            return refuse(Code::kNodeUnknown, {fact("node", name)});
        }
        if (!node->has_vote_key()) {
            return refuse(Code::kBadValidatorSet, {fact("node", name), fact("vote_key", "none")});
        }
    }
    return kPass;
}

ValidatorSet validators_of(const google::protobuf::RepeatedPtrField<std::string>& nodes,
                           const ReadView& view, const BlockContext& block) {
    ValidatorSet set;
    set.leading_group = leading_group(view, block);
    for (const std::string& name : nodes) {
        const auto node = load_existing<wire::NodeRecord>(view, keys::node(name));
        const Result<Digest> tls_key = Digest::from_bytes(*node.tls_keys().rbegin());
        SANQUAN_ASSERT(tls_key.has_value());
        set.validators.push_back(
            {node.organisation(), name, to_public_key(node.vote_key()), *tls_key});
    }
    return set;
}

Verdict check_action(const wire::SetValidators& change, const ReadView& view,
                     const Context& context) {
    const EpochSpan present = latest_epoch(view);
    if (present.first > context.height) {
        return refuse(
            Code::kEpochPending,
            {fact("epoch", present.validators.epoch.value), fact("height", context.height.value)},
            {fact("height_at_least", present.first.value)});
    }
    SANQUAN_TRY_PASS(check_validators(change.nodes(), view, context));
    return check_ready(change, names_in(present.validators), view, context);
}

std::vector<Fact> enact(const wire::SetValidators& change, ByteView proposal,
                        const Context& context, Overlay& overlay) {
    const EpochSpan next = begin_next_epoch(validators_of(change.nodes(), overlay, context.block()),
                                            context.height, proposal, overlay);
    return {fact("epoch", next.validators.epoch.value), fact("first_height", next.first.value)};
}

}  // namespace sanquan::contracts
