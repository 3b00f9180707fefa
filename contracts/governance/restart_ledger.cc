// RestartLedger: the members of the leading group who sign it are its votes. No rule asks whether the ledger had to halt:
// while a quorum of validators is up, the chain has moved on from the named parent and the order is void.
#include "contracts/governance/restart_ledger.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/epochs.h"
#include "contracts/governance/governance.h"
#include "contracts/governance/nodes.h"
#include "contracts/governance/restart.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

wire::SetValidators names_in(const wire::RestartLedger& restart) {
    wire::SetValidators names;
    for (const auto& validator : restart.validators()) {
        names.add_nodes(validator.node());
    }
    return names;
}

// The shape of the fresh keys, each of which stands once.
Verdict check_fresh_keys(const wire::RestartLedger& restart) {
    std::set<Bytes> seen;
    for (const auto& validator : restart.validators()) {
        bool is_new = true;
        if (validator.has_vote_key()) {
            SANQUAN_TRY_PASS(check_vote_key(validator.vote_key()));
            is_new = seen.insert(validator.vote_key().key().key()).second;
        }
        if (validator.has_tls_key()) {
            SANQUAN_TRY_PASS(check_tls_key(validator.tls_key()));
            is_new = seen.insert(validator.tls_key().key().key()).second && is_new;
        }
        if (!is_new) {
            return refuse(Code::kKeyTaken, {fact("node", validator.node())});
        }
    }
    return kPass;
}

// Nobody could register the next one on a halted ledger. Whoever has the lost key, or stole it, connects no more.
void replace_tls_keys(ByteView name, const wire::KeyRegistration& tls_key, Overlay& overlay) {
    const Bytes key = keys::node(name);
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    node.clear_tls_keys();
    node.add_tls_keys(tls_pin(tls_key));
    store(overlay, key, node);
    use_node_key(overlay, node.tls_keys(0), name);
}

// The digest by which verifiers without the state know the next validators.
Verdict check_next_set(const wire::RestartLedger& restart, const ReadView& view,
                       const Context& context) {
    const auto digest = validator_set_digest(
        context.chain, encode_validator_set(restarted_validators(restart, view, context.block())));
    return restart.next_validator_set() == digest.view()
               ? kPass
               : refuse(Code::kBadValidatorSet,
                        {hex_fact("next_validator_set", restart.next_validator_set())},
                        {fact("next_validator_set", digest.hex())});
}

}  // namespace

Verdict check_members(const std::set<std::string>& signers, const ReadView& view,
                      const BlockContext& block) {
    const auto governance = load_existing<wire::GovernanceRecord>(view, keys::governance());
    const google::protobuf::RepeatedPtrField<std::string> names(signers.begin(), signers.end());
    const std::uint64_t members = count_members(governance, names);
    const std::uint64_t quorum = governance_quorum(view, block, governance);
    return members >= quorum ? kPass
                             : refuse(Code::kTooFewMembers, {fact("members_signed", members)},
                                      {fact("members_at_least", quorum)});
}

ValidatorSet restarted_validators(const wire::RestartLedger& restart, const ReadView& view,
                                  const BlockContext& block) {
    ValidatorSet set = validators_of(names_in(restart).nodes(), view, block);
    for (int i = 0; i < restart.validators_size(); ++i) {
        const wire::RestartedValidator& fresh = restart.validators(i);
        Validator& validator = set.validators[static_cast<std::size_t>(i)];
        if (fresh.has_vote_key()) {
            validator.vote_key = to_public_key(fresh.vote_key().key());
        }
        if (fresh.has_tls_key()) {
            const Result<Digest> pin = Digest::from_bytes(tls_pin(fresh.tls_key()));
            SANQUAN_ASSERT(pin.has_value());
            validator.tls_key = *pin;
        }
    }
    set.epoch = epoch_at(view, block.height).validators.epoch.next();
    return set;
}

Verdict RestartLedgerContract::preflight(const Operation& operation, const Context& context) {
    if (!context.is_restart) {
        return refuse(Code::kLedgerRuns, {fact("height", context.height.value)});
    }
    SANQUAN_TRY_PASS(check_digest("parent", operation.parent()));
    SANQUAN_TRY_PASS(check_digest("next_validator_set", operation.next_validator_set()));
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    SANQUAN_TRY_PASS(check_shape(names_in(operation)));
    return check_fresh_keys(operation);
}

Verdict RestartLedgerContract::check(const Preflighted<Operation>& preflighted,
                                     const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(check_members(context.signers, view, context.block()));
    SANQUAN_TRY_PASS(check_validators(names_in(operation).nodes(), view, context));
    for (const auto& validator : operation.validators()) {
        const auto node = load_existing<wire::NodeRecord>(view, keys::node(validator.node()));
        if (validator.has_vote_key()) {
            SANQUAN_TRY_PASS(
                check_new_keys(only(validator.vote_key()), node.organisation(), {}, view, context));
        }
        if (validator.has_tls_key()) {
            SANQUAN_TRY_PASS(
                check_new_tls_key(validator.tls_key(), node.organisation(), view, context));
        }
    }
    return check_next_set(operation, view, context);
}

Outcome RestartLedgerContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    ValidatorSet set = restarted_validators(operation, overlay, context.block());
    std::uint64_t fresh_keys = 0;
    for (const auto& validator : operation.validators()) {
        if (validator.has_vote_key()) {
            set_vote_key(validator.node(), validator.vote_key().key(), overlay);
            ++fresh_keys;
        }
        if (validator.has_tls_key()) {
            replace_tls_keys(validator.node(), validator.tls_key(), overlay);
        }
    }
    const EpochSpan next =
        begin_restarted_epoch(std::move(set), context.height, context.transaction.hex(), overlay);
    return {std::to_string(next.validators.epoch.value),
            {fact("epoch", next.validators.epoch.value), fact("first_height", next.first.value),
             fact("fresh_vote_keys", fresh_keys)}};
}

}  // namespace sanquan::contracts
