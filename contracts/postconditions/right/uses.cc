// A payment for a use is a sale, and a use outside the mainland is an export.
#include <algorithm>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/places.h"
#include "contracts/policy/requirements.h"
#include "contracts/postconditions/right/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/grants/bought.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/revenue/payout.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/revenue/use_payment.h"

namespace sanquan::contracts::right_postcondition {
namespace {

// One use, with the right under which it is made.
struct Use {
    const wire::RecordUse& stated;
    const std::vector<GrantLink>& chain;
    const wire::GrantRecord& grant;
    bool is_bought = false;
};

std::optional<wire::Money> payment_in(const Written<wire::UsageRecord>& usage) {
    const wire::UsageRecord& before =
        usage.before ? *usage.before : wire::UsageRecord::default_instance();
    for (const wire::Money& sum : usage.after->paid()) {
        const auto earlier =
            std::ranges::find(before.paid(), sum.currency(), &wire::Money::currency);
        const Amount paid = earlier == before.paid().end() ? Amount() : amount_of(*earlier);
        if (amount_of(sum) > paid) {
            return make_money(sum.currency(), *amount_of(sum).minus(paid));
        }
    }
    return std::nullopt;
}

Licensing licensing_of_use(const Use& use, const std::string& seller, const std::string& buyer) {
    Licensing licensing{.asset = use.grant.asset(), .seller = seller, .buyer = buyer};
    if (!use.stated.purpose().empty()) {
        licensing.purposes.push_back(use.stated.purpose());
    }
    return licensing;
}

Verdict check_use_as_sale(const WriteSet& writes, const Use& use, const wire::Money& paid) {
    const ReadView& view = writes.overlay;
    // The fee of a bought licence was judged with the purchase. Asking again would let the seller take the licence back.
    const wire::Money each = per_payee(use.stated, use.chain, writes.context).paid();
    if (pays_agreed_fee(view, writes.context, use.chain.front(), each)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(
        require_channel_allows(view, writes.context, use.grant.asset(), Consideration::kMoney));
    Licensing licensing = licensing_of_use(use, seller_of_use(view, use.grant), use.grant.holder());
    licensing.mode = wire::TRADE_MODE;
    licensing.price = paid;
    licensing.order = use.grant.order();
    if (!licensing.order.empty()) {
        licensing.listing = peek_existing<tables::Order>(view, licensing.order)->listing();
    }
    return check_licensing(licensing, {"order", "deliver"}, writes.operation, writes.context, view);
}

// A delegate that pays an operator for a use is that operator's customer. A licence met the minimum price when it was
// granted, but a delegation did not, so an operator could otherwise sell uses below it.
Verdict check_delegates_price(const ReadView& view, const Use& use) {
    if (!use.stated.has_paid() || use.grant.right() != wire::OPERATION_MANAGEMENT) {
        return kPass;
    }
    const Payout payout = payout_of(use.stated.paid(), use.chain, view);
    const bool pays_owners_only = payout.sellers.size() == 1 && payout.sellers.contains("");
    return pays_owners_only
               ? kPass
               : require_minimum_price(royalty_sources_of(view, payout.asset, payout.grant),
                                       use.stated.paid());
}

bool is_based_outside(const ReadView& view, const std::string& organisation) {
    const auto record = peek<tables::Organisation>(view, organisation);
    return record && policy::is_outside_mainland(record->region());
}

Verdict check_use_as_export(const WriteSet& writes, const Use& use) {
    const ReadView& view = writes.overlay;
    const std::string& holder = use.grant.holder();
    const std::string& recipient = use.stated.recipient().empty() ? holder : use.stated.recipient();
    const bool holder_is_outside = is_based_outside(view, holder);
    // A delivery was judged once. A direct licence hands the data over at each use, and its level may have risen.
    if (holder_is_outside && use.grant.order().empty() && !use.is_bought &&
        share_of(*peek_asset(view, use.grant.asset()), holder) == 0) {
        SANQUAN_TRY_PASS(check_export(licensing_of_use(use, use.grant.grantor(), holder),
                                      writes.operation, writes.context, view));
    }
    const bool leaves =
        policy::is_outside_mainland(use.stated.spatial()) || is_based_outside(view, recipient);
    if (!leaves || (holder_is_outside && recipient == holder)) {
        return kPass;
    }
    // The holder sends the data, so the holder is the exporter.
    Licensing licensing = licensing_of_use(use, holder, recipient);
    licensing.place = use.stated.spatial();
    return check_export(licensing, writes.operation, writes.context, view);
}

// Shared data reaches only authorised bodies, also as the recipient of a use.
Verdict check_recipient_channel(const WriteSet& writes, const Use& use) {
    const std::string& recipient = use.stated.recipient();
    if (use.is_bought || recipient.empty() || recipient == use.grant.holder()) {
        return kPass;
    }
    wire::GrantRight onward;
    onward.set_asset(use.grant.asset());
    onward.set_holder(recipient);
    return check_channel_of_grant(writes.overlay, writes.context, onward, recipient);
}

// A package was paid in advance, but each of its calls hands over new data.
Verdict check_calls_as_delivery(const WriteSet& writes, const Use& use,
                                const wire::MeterRecord& meter) {
    const auto order = peek_existing<tables::Order>(writes.overlay, meter.order());
    Licensing licensing = licensing_of_use(use, meter.seller(), meter.buyer());
    licensing.mode = order->has_price() ? wire::TRADE_MODE : wire::AUTHORISE_MODE;
    licensing.price = order->price();
    licensing.listing = meter.listing();
    licensing.order = meter.order();
    return check_licensing(licensing, {"deliver"}, writes.operation, writes.context,
                           writes.overlay);
}

}  // namespace

Verdict guard_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    if (meter.before) {
        return kPass;
    }
    const wire::RecordUse stated = use_of(writes.overlay, *meter.after);
    const auto& chain = writes.used_chain(stated.grant());
    const wire::GrantRecord& grant = *chain.front().record;
    const Use use{stated, chain, grant,
                  is_paid(writes.overlay, writes.context, stated.grant(), grant)};
    // After an entry fee, asking again whether calls may be sold would let the seller take the licence back.
    const bool is_sale =
        stated.has_paid() && !(use.is_bought && writes.context.has(Change::kPaidUsesKept));
    SANQUAN_TRY_PASS(is_sale ? check_use_as_sale(writes, use, stated.paid())
                             : check_calls_as_delivery(writes, use, *meter.after));
    SANQUAN_TRY_PASS(check_recipient_channel(writes, use));
    return check_use_as_export(writes, use);
}

Verdict guard_use(WriteSet& writes, const Written<wire::UsageRecord>& usage) {
    // A claim pays for calls that guard_meter has judged.
    if (writes.operation.has_claim_meter()) {
        return kPass;
    }
    const wire::RecordUse& stated = writes.operation.record_use();
    const auto paid = payment_in(usage);
    // Counts also move at the grants above a licence, and when a delivery reserves uses.
    if (!paid && usage.id != stated.grant()) {
        return kPass;
    }
    const auto& chain = writes.used_chain(usage.id);
    const wire::GrantRecord& grant = *chain.front().record;
    const Use use{stated, chain, grant, is_paid(writes.overlay, writes.context, usage.id, grant)};
    SANQUAN_TRY_PASS(check_delegates_price(writes.overlay, use));
    if (paid) {
        SANQUAN_TRY_PASS(check_use_as_sale(writes, use, *paid));
    }
    SANQUAN_TRY_PASS(check_recipient_channel(writes, use));
    return check_use_as_export(writes, use);
}

}  // namespace sanquan::contracts::right_postcondition
