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
#include "contracts/postconditions/doors.h"
#include "contracts/postconditions/giving/provision_guard.h"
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
namespace giving_door {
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
Verdict guard_grant(Passage& passage, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    return may_give(passage.overlay, passage.context,
                    {.way = way_of_grant(passage.overlay, written),
                     .asset = grant.asset(),
                     .seller = grant.grantor(),
                     .party = grant.holder(),
                     .grant = grant.parent(),
                     .purposes = named_purposes(grant.constraints())});
}

// Counts also move at the grants above a licence, for a delivery, and for calls whose meter has passed the gate.
Verdict guard_use(Passage& passage, const Written<wire::UsageRecord>& usage) {
    const wire::RecordUse& use = passage.operation.record_use();
    if (usage.id != use.grant()) {
        return kPass;
    }
    const auto& chain = passage.used_chain(use.grant());
    Taking taking{.kind = Taking::Kind::kUse, .purpose = use.purpose()};
    if (use.has_paid() && chain.front().record->right() == wire::USAGE) {
        taking.price = per_payee(use, chain, passage.context).paid();
    } else if (use.action() != wire::USE) {
        return kPass;  // an operator's work may be the remedy for a stop
    }
    SANQUAN_TRY_PASS(may_take(passage.overlay, passage.context, chain, taking));
    // ORDER: after the gate, whose refusal names the stop more exactly.
    return only_awaits_its_file(passage.overlay, passage.context, use.grant())
               ? refuse(Code::kEditionStopped)
               : kPass;
}

Verdict guard_meter(Passage& passage, const Written<wire::MeterRecord>& meter) {
    if (meter.before) {
        return kPass;
    }
    const wire::RecordUse calls = use_of(passage.overlay, *meter.after);
    return may_take(passage.overlay, passage.context, passage.used_chain(calls.grant()),
                    {.kind = Taking::Kind::kCall,
                     .price = calls.has_paid() ? std::optional(calls.paid()) : std::nullopt,
                     .purpose = calls.purpose()});
}

// Content that the product has had before keeps its age.
void note_product_content(Passage& passage, const std::string& code, ByteView digest) {
    if (std::ranges::count(holders_of(passage.before(), digest), code,
                           &wire::ContentHolder::asset) == 0) {
        note_cleared_withdrawals(passage.overlay, passage.context, code, digest);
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

Verdict note_asset(Passage& passage, const Written<wire::AssetRecord>& asset) {
    if (!asset.after) {
        return kPass;
    }
    if (asset.before) {
        note_former_owner(passage.overlay, asset);
    }
    if (asset.after->derived() &&
        (!asset.before || asset.before->content() != asset.after->content() ||
         asset.before->processings() != asset.after->processings())) {
        note_product_content(passage, std::string(asset.id), asset.after->content());
    }
    return kPass;
}

Verdict note_batch(Passage& passage, const Written<wire::CollectionRecord>& batches) {
    if (batches.after && !batches.after->contents().empty() &&
        peek_asset(passage.overlay, batches.id)->derived()) {
        note_product_content(passage, std::string(batches.id), *batches.after->contents().rbegin());
    }
    return kPass;
}

Verdict note_statement(Passage& passage, const Written<wire::StatementRecord>& statement) {
    if (!statement.before && statement.after) {
        note_authoritys_withdrawal(passage.overlay, passage.context, *statement.after);
    }
    return kPass;
}

// An API's routes decide what leaves, so a change of them counts as a change of content.
Verdict guard_route(Passage& passage, const Written<wire::StatementRecord>& route) {
    if (!route.after || route.after->terms().form() != kApiRouteForm ||
        route.after->asset().empty() || !knows_api_routes(passage.overlay, passage.context)) {
        return kPass;
    }
    // An expiry would change the routes without passing this door.
    if (const TimeMs until{route.after->terms().valid_until_ms()}; until.value != 0) {
        return refuse(Code::kStatementTerm, {fact("valid_until", until)},
                      {fact("valid_until", "none")});
    }
    wire::AssetRecord asset = load_asset(passage.overlay, route.after->asset());
    reopen_reviews(asset, passage.context.time);
    store(passage.overlay, keys::asset(route.after->asset()), asset);
    return kPass;
}

}  // namespace
}  // namespace giving_door

Verdict pass_giving_door(Passage& passage) {
    if (!passage.context.has(Change::kGateDecidesGiving)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(giving_door::note_asset));
    SANQUAN_TRY_PASS(passage.each<tables::Collection>(giving_door::note_batch));
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(giving_door::note_statement));
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(giving_door::guard_route));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(giving_door::guard_grant));
    SANQUAN_TRY_PASS(passage.each<tables::Use>(giving_door::guard_use));
    SANQUAN_TRY_PASS(giving_door::guard_provisions(passage));
    return passage.each<tables::Meter>(giving_door::guard_meter);
}

}  // namespace sanquan::contracts
