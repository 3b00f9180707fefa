#include "contracts/registry.h"

#include <algorithm>
#include <array>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/governance/equivocation.h"
#include "contracts/market/disputes/dispute_steps.h"
#include "contracts/parties/frozen_sender.h"
#include "contracts/parties/identity.h"
#include "contracts/policy/requirements.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/quotas/open_items.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/stops/stops.h"
#include "contracts/team/team_guard.h"
#include "contracts/trade_log.h"

namespace sanquan::contracts {
namespace {

constexpr Rule kSenderRule{"party.sender", 1};
constexpr Rule kPowersRule{"party.powers", 1};

constexpr auto kContracts = std::to_array<Registration>({
#define SANQUAN_OPERATION(Message, field, rule, since, ...)                           \
    {wire::Operation::k##Message, Rule{rule}, since,                                  \
     [](const wire::Operation& operation, const Context& context) {                   \
         return Message##Contract::preflight(operation.field(), context);             \
     },                                                                               \
     [](const wire::Operation& operation, const Context& context, Overlay& overlay) { \
         return Gate::run<Message##Contract>(operation.field(), context, overlay);    \
     }},
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
});

Refusal unsupported(const wire::Operation& operation) {
    const auto number = static_cast<std::uint64_t>(operation.kind_case());
    return {Code::kUnsupported, {fact("operation", number)}, {}};
}

// The rules that span many contracts. They come last, so that a contract's own refusal keeps its code.
// Each of them acts only on the operations whose rows name it.
Verdict apply_common_rules(const wire::Operation& operation, const Outcome& outcome,
                           const Context& context, Overlay& overlay) {
    SANQUAN_TRY_PASS(note_stops(operation, context, overlay));
    SANQUAN_TRY_PASS(check_identities(operation, context, overlay));
    SANQUAN_TRY_PASS(check_channels(operation, context, overlay));
    SANQUAN_TRY_PASS(take_dispute_step(operation, outcome, context, overlay));
    SANQUAN_TRY_PASS(check_equivocation(operation, context, overlay));
    SANQUAN_TRY_PASS(check_not_on_hold(operation, context, overlay));
    SANQUAN_TRY_PASS(check_requirements(operation, outcome.subject, context, overlay));
    return track_open_items(operation, outcome.subject, context, overlay);
}

Verdict check_postconditions(WriteSet& writes) {
    SANQUAN_TRY_PASS(check_office_postcondition(writes));
    SANQUAN_TRY_PASS(check_substance_postcondition(writes));
    SANQUAN_TRY_PASS(check_content_postcondition(writes));
    SANQUAN_TRY_PASS(check_giving_postcondition(writes));
    SANQUAN_TRY_PASS(check_ownership_postcondition(writes));
    SANQUAN_TRY_PASS(check_stop_postcondition(writes));
    SANQUAN_TRY_PASS(check_right_postcondition(writes));
    return check_payment_postcondition(writes);
}

Execution run_contract(const wire::Operation& operation, const Context& context, Overlay& overlay) {
    const Registration* contract = find_contract(operation.kind_case());
    if (contract == nullptr) {
        return {kSenderRule, unsupported(operation)};
    }
    Verdict verdict = require_active(overlay, context, context.sender);
    if (verdict.refused() && !(verdict.refusal().code == Code::kPartyFrozen &&
                               may_send_while_frozen(operation, context))) {
        return {kSenderRule, std::move(verdict.refusal())};
    }
    Verdict unmet = check_requirements_before(operation, context, overlay);
    Execution execution{contract->rule, contract->run(operation, context, overlay)};
    if (const auto* outcome = std::get_if<Outcome>(&execution.result)) {
        if (unmet.refused()) {
            return {contract->rule, std::move(unmet.refusal())};
        }
        if (Verdict common = apply_common_rules(operation, *outcome, context, overlay);
            common.refused()) {
            execution.result = std::move(common.refusal());
        }
    }
    return execution;
}

}  // namespace

std::span<const Registration> all_contracts() { return kContracts; }

const Registration* find_contract(wire::Operation::KindCase kind) {
    const auto* found = std::ranges::find(kContracts, kind, &Registration::kind);
    return found == kContracts.end() ? nullptr : found;
}

Verdict preflight(const wire::Operation& operation, const Context& context) {
    const Registration* contract = find_contract(operation.kind_case());
    return contract == nullptr ? unsupported(operation) : contract->preflight(operation, context);
}

Execution execute(const wire::Operation& operation, const Context& context, Overlay& overlay) {
    if (!context.has(Change::kPostconditions)) {
        return run_contract(operation, context, overlay);
    }
    if (Verdict powers = check_team_powers(operation, context, overlay); powers.refused()) {
        return {kPowersRule, std::move(powers.refusal())};
    }
    overlay.begin();  // the overlay remembers earlier values only inside a savepoint
    const Overlay::Position start = overlay.position();
    Execution execution = run_contract(operation, context, overlay);
    if (auto* outcome = std::get_if<Outcome>(&execution.result)) {
        WriteSet writes{operation, context, overlay, start, *outcome};
        Verdict verdict = check_postconditions(writes);
        if (verdict.passed()) {
            verdict = pass_team_guard(writes, start);
        }
        if (verdict.refused()) {
            execution.result = std::move(verdict.refusal());
        } else if (context.trade_log != nullptr) {
            context.trade_log->note(operation, context, overlay, start);
        }
    }
    // A step of a draft or an agreement has its own signers, so the postconditions must not judge it again with those of the whole.
    overlay.check_off(start);
    overlay.commit();
    return execution;
}

}  // namespace sanquan::contracts
