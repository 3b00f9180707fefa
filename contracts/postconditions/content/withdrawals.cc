// A withdrawal of consent reaches all content that the asset and its twins have had, and the products made of it.
// Only content that they take on afterwards is clear. Counting withdrawals orders them even within one block.
#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_postcondition {
namespace {

// BOUND: each withdrawal covers all that the earlier ones do. One that drops out is missed only if offices overrule
// all of these.
constexpr int kStandingWithdrawalsMax = 32;

void count_withdrawal(WriteSet& writes, const std::string& code, const std::string& statement) {
    Twins twins = twins_of(writes.overlay, code);
    auto& standing = *twins.record.mutable_standing();
    if (standing.size() >= kStandingWithdrawalsMax) {
        standing.erase(standing.begin());
    }
    twins.record.set_withdrawals(twins.record.withdrawals() + 1);
    wire::StandingWithdrawal& added = *standing.Add();
    added.set_statement(statement);
    added.set_number(twins.record.withdrawals());
    added.set_time_ms(writes.context.time.value);
    store_twins(writes.overlay, twins);
}

}  // namespace

// Only personal data needs consent. A withdrawal ends only when an office overrules it.
Verdict guard_withdrawal(WriteSet& writes, const Written<wire::StatementRecord>& withdrawal) {
    Overlay& overlay = writes.overlay;
    const Context& context = writes.context;
    const wire::StatementRecord& statement = *withdrawal.after;
    const std::string& code = statement.asset();
    Twins twins = twins_of(overlay, code);
    if (withdrawal.before) {
        auto& standing = *twins.record.mutable_standing();
        const auto own =
            std::ranges::find(standing, statement.id(), &wire::StandingWithdrawal::statement);
        if (statement.ended_ms() != 0 && own != standing.end()) {
            standing.erase(own);
            store_twins(overlay, twins);
        }
        return kPass;
    }
    const TimeMs open{load_stop_case(overlay, stop_case_key(statement)).pause_until_ms()};
    if (context.time < open && !may_overrule(overlay, context, statement)) {
        return refuse(Code::kStopRepeated,
                      {fact("form", kWithdrawalForm), fact("sender", context.sender)},
                      {fact("not_before", open),
                       deciders_fact(is_made_by_office(overlay, context, statement))});
    }
    if (twins.record.withdrawals() == 0) {
        settle_withdrawals(writes, code);
    } else if (withdrawal_stands(overlay, statement) && binds_twins(overlay, code)) {
        count_withdrawal(writes, code, statement.id());
    }
    return kPass;
}

std::uint64_t settle_withdrawals(WriteSet& writes, const std::string& code) {
    if (twins_of(writes.overlay, code).record.withdrawals() == 0) {
        for (const auto& mark : uncounted_withdrawals(writes.overlay, writes.context, code)) {
            count_withdrawal(writes, code, mark.id());
        }
    }
    return twins_of(writes.overlay, code).record.withdrawals();
}

Verdict guard_deletion(WriteSet& writes, const wire::StatementRecord& certificate) {
    const ReadView& view = writes.before();
    const std::string& code = certificate.asset();
    const wire::AssetRecord asset = load_asset(view, code);
    const auto withdrawal = find_statement(view, certificate.terms().answers());
    // An asset that cannot be processed is not traded either, and its owners must still be able to answer.
    if (!withdrawal || asset.content().empty() || asset.certificate().empty() ||
        has_ended(asset.status())) {
        return kPass;
    }
    const bool is_counted = twins_of(view, code).record.withdrawals() > 0;
    if (content_since(view, code, asset) < withdrawal->made_ms() ||
        (is_counted && !withdrawal_of(view, writes.context, code, asset.content()).empty())) {
        return refuse_withdrawn(view, code, withdrawal->id());
    }
    return kPass;
}

Verdict guard_derivation(WriteSet& writes, const Written<wire::DerivationRecord>& derivation) {
    if (derivation.before || !derivation.after) {
        return kPass;
    }
    const ReadView& view = writes.overlay;
    for (const wire::AggregationInput& input : derivation.after->inputs()) {
        const wire::AssetRecord source = load_asset(view, input.asset());
        SANQUAN_TRY_PASS(
            require_not_withdrawn(view, writes.context, input.asset(), source.content()));
        if (source.derived()) {
            SANQUAN_TRY_PASS(require_sources_not_withdrawn(view, writes.context, input.asset(),
                                                           source, source.content()));
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts::content_postcondition
