// A right that is granted directly must meet the requirements of a listing, an order and a
// delivery.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/policy/requirements.h"
#include "contracts/postconditions/right/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/state_right.pb.h"
#include "ledger/model/right_keys.h"

namespace sanquan::contracts::right_postcondition {
namespace {

// A product's licences share one limit. As with a delivery, the uses are set aside so that nobody else can spend them.
Verdict reserve_contributed_uses(Overlay& overlay, std::string_view id,
                                 const wire::GrantRecord& licence) {
    const auto limit = derivation_limit(overlay, licence.asset());
    if (!limit) {
        return kPass;
    }
    auto usage =
        load<wire::UsageRecord>(overlay, keys::use(limit->id)).value_or(wire::UsageRecord());
    const std::uint64_t most = most_uses(limit->record->constraints()).value_or(0);
    const std::uint64_t left = most - std::min(most, usage.count());
    const std::uint64_t uses = most_uses(licence.constraints()).value_or(most);
    if (uses > left) {
        return refuse(Code::kUseCountExceeded, {fact("limited_by", limit->id), fact("uses", uses)},
                      {fact("uses_at_most", left)});
    }
    usage.set_count(usage.count() + uses);
    store(overlay, keys::use(limit->id), usage);
    wire::ReservedUsesRecord reserved;
    reserved.set_count(uses);
    store(overlay, keys::reserved_uses(id), reserved);
    return kPass;
}

// Shares name no price, so the licence that pays for them is worth its valuation. Without one, it is a barter.
Verdict check_contributed(WriteSet& writes, const Written<wire::GrantRecord>& grant,
                          Licensing licensing) {
    const auto valued =
        peek<tables::Contribution>(writes.overlay, writes.operation.transfer_shares().valuation());
    licensing.mode = valued ? wire::TRADE_MODE : wire::EXCHANGE_MODE;
    licensing.price = valued ? valued->value() : wire::Money();
    SANQUAN_TRY_PASS(check_licensing(licensing, {"list", "order", "deliver"}, writes.operation,
                                     writes.context, writes.overlay));
    return reserve_contributed_uses(writes.overlay, grant.id, *grant.after);
}

}  // namespace

Verdict guard_new_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    const wire::GrantRecord& grant = *written.after;
    if (!grant.order().empty()) {
        return kPass;  // guard_ordered_right has judged it
    }
    const Context& context = writes.context;
    const ReadView& view = writes.overlay;
    const bool is_contributed = exists<tables::InKind>(view, written.id);
    if (is_contributed || has_operand(grant.constraints(), "payAmount")) {
        const TimeMs from = std::max(context.time, TimeMs{grant.valid_from_ms()});
        SANQUAN_TRY_PASS(
            require_some_use(grant.constraints(), {from, TimeMs{grant.valid_until_ms()}}));
    }
    Licensing licensing{.asset = grant.asset(),
                        .seller = grant.grantor(),
                        .buyer = grant.holder(),
                        .purposes = named_purposes(grant.constraints())};
    if (is_contributed) {
        SANQUAN_TRY_PASS(check_contributed(writes, written, licensing));
    }
    if (const auto fee = least_payment(grant.constraints())) {
        SANQUAN_TRY_PASS(require_currency(view, fee->currency()));
        licensing.mode = wire::TRADE_MODE;
        licensing.price = *fee;
    } else if (is_contributed || grant.right() != wire::USAGE ||
               share_of(*peek_asset(view, grant.asset()), grant.holder()) > 0) {
        // An unpaid operator only prepares the data for the market, and an owner has the data already.
        return kPass;
    }
    return check_licensing(licensing, {"list", "order", "deliver"}, writes.operation, context,
                           view);
}

}  // namespace sanquan::contracts::right_postcondition
