// Takes each new grant, use and meter to the gate, whichever operation wrote it. It also keeps the records that only the
// gate and /v1/access read.
#include <algorithm>
#include <optional>
#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/gate.h"
#include "contracts/gate/hosting.h"
#include "contracts/gate/licensee.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/api_routes.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/giving/provision_guard.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/revenue/use_payment.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/api_route.h"
#include "ledger/model/delivery_keys.h"

namespace sanquan::contracts {
namespace giving_postcondition {
namespace {

Way way_of_grant(const ReadView& view, const Written<wire::GrantRecord>& written) {
    const wire::GrantRecord& grant = *written.after;
    if (grant.right() != wire::USAGE) {
        return std::ranges::count(grant.actions(), wire::USE) > 0 ? Way::kFreeLicence
                                                                  : Way::kOperatingRight;
    }
    return has_operand(grant.constraints(), "payAmount") || exists<tables::InKind>(view, written.id)
               ? Way::kPricedLicence
               : Way::kFreeLicence;
}

// The licence of an order passed the gate when it was delivered. Refusing it now would trap the price.
Verdict guard_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    return may_give(writes.overlay, writes.context,
                    {.way = way_of_grant(writes.overlay, written),
                     .asset = grant.asset(),
                     .seller = grant.grantor(),
                     .party = grant.holder(),
                     .grant = grant.parent(),
                     .purposes = named_purposes(grant.constraints())});
}

// Counts also move at the grants above a licence, for a delivery, and for calls whose meter has passed the gate.
Verdict guard_use(WriteSet& writes, const Written<wire::UsageRecord>& usage) {
    const wire::RecordUse& use = writes.operation.record_use();
    if (usage.id != use.grant()) {
        return kPass;
    }
    const auto& chain = writes.used_chain(use.grant());
    Taking taking{.kind = Taking::Kind::kUse, .purpose = use.purpose()};
    if (use.has_paid() && chain.front().record->right() == wire::USAGE) {
        taking.price = per_payee(use, chain, writes.context).paid();
    } else if (use.action() != wire::USE) {
        return kPass;  // an operator's work may be the remedy for a stop
    }
    SANQUAN_TRY_PASS(may_take(writes.overlay, writes.context, chain, taking));
    // ORDER: after the gate, whose refusal names the stop more exactly.
    return only_awaits_its_file(writes.overlay, writes.context, use.grant())
               ? refuse(Code::kEditionStopped)
               : kPass;
}

Verdict guard_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    if (meter.before) {
        return kPass;
    }
    const wire::RecordUse calls = use_of(writes.overlay, *meter.after);
    return may_take(writes.overlay, writes.context, writes.used_chain(calls.grant()),
                    {.kind = Taking::Kind::kCall,
                     .price = calls.has_paid() ? std::optional(calls.paid()) : std::nullopt,
                     .purpose = calls.purpose()});
}

// Content that the product has had before keeps its age.
void note_product_content(WriteSet& writes, const std::string& code, ByteView digest) {
    if (std::ranges::count(holders_of(writes.before(), digest), code,
                           &wire::ContentHolder::asset) == 0) {
        note_cleared_withdrawals(writes.overlay, writes.context, code, digest);
    }
}

// The new owner finds the file at that seller's service.
void note_former_owner(Overlay& overlay, const Written<wire::AssetRecord>& asset) {
    const std::string& seller = largest_owner(*asset.before);
    const bool has_file = !asset.after->content().empty();
    if (seller != largest_owner(*asset.after) &&
        (exists<tables::Service>(overlay, seller) || (has_file && chosen_host(overlay, seller)))) {
        wire::ReferenceRecord record;
        record.set_subject(seller);
        store(overlay, keys::former_owner(asset.id), record);
    }
}

Verdict note_asset(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (!asset.after) {
        return kPass;
    }
    if (asset.before) {
        note_former_owner(writes.overlay, asset);
    }
    if (asset.after->derived() &&
        (!asset.before || asset.before->content() != asset.after->content() ||
         asset.before->processings() != asset.after->processings())) {
        note_product_content(writes, std::string(asset.id), asset.after->content());
    }
    return kPass;
}

Verdict note_batch(WriteSet& writes, const Written<wire::CollectionRecord>& batches) {
    if (batches.after && !batches.after->contents().empty() &&
        peek_asset(writes.overlay, batches.id)->derived()) {
        note_product_content(writes, std::string(batches.id), *batches.after->contents().rbegin());
    }
    return kPass;
}

Verdict note_statement(WriteSet& writes, const Written<wire::StatementRecord>& statement) {
    if (!statement.before && statement.after) {
        note_authoritys_withdrawal(writes.overlay, writes.context, *statement.after);
    }
    return kPass;
}

// An API's routes decide what leaves, so a change of them counts as a change of content.
Verdict guard_route(WriteSet& writes, const Written<wire::StatementRecord>& route) {
    if (!route.after || route.after->terms().form() != kApiRouteForm ||
        route.after->asset().empty() || !knows_api_routes(writes.overlay, writes.context)) {
        return kPass;
    }
    // An expiry would change the routes without this postcondition seeing it.
    if (const TimeMs until{route.after->terms().valid_until_ms()}; until.value != 0) {
        return refuse(Code::kStatementTerm, {fact("valid_until", until)},
                      {fact("valid_until", "none")});
    }
    wire::AssetRecord asset = load_asset(writes.overlay, route.after->asset());
    reopen_reviews(asset, writes.context.time);
    store(writes.overlay, keys::asset(route.after->asset()), asset);
    return kPass;
}

}  // namespace
}  // namespace giving_postcondition

Verdict check_giving_postcondition(WriteSet& writes) {
    if (!writes.context.has(Change::kGateDecidesGiving)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(giving_postcondition::note_asset));
    SANQUAN_TRY_PASS(writes.each<tables::Collection>(giving_postcondition::note_batch));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(giving_postcondition::note_statement));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(giving_postcondition::guard_route));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(giving_postcondition::guard_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Use>(giving_postcondition::guard_use));
    SANQUAN_TRY_PASS(giving_postcondition::guard_provisions(writes));
    return writes.each<tables::Meter>(giving_postcondition::guard_meter);
}

}  // namespace sanquan::contracts
