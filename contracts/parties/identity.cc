#include "contracts/parties/identity.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/party_records.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Verdict require_confirmed(const ReadView& view, const Context& context, ByteView id) {
    if (!context.has(Change::kEntriesConfirmed) ||
        !ask_party(view, context, id, [](PartyRecords& party) { return party.is_unconfirmed(); })) {
        return kPass;
    }
    return refuse(Code::kPartyUnconfirmed, {fact("organisation", id)},
                  {fact("first", "confirm_organisation")});
}

// A sole owner gives nothing away, so an exchange may register for it. Co-owners must agree on their shares.
bool needs_co_owners(const wire::RegisterAsset& asset, const Context& context,
                     const ReadView& view) {
    return context.has(Change::kCoOwnersSignRegistration) && asset.owners_size() > 1 &&
           holds_role(view, context, context.sender, wire::EXCHANGE);
}

Verdict check_parties(const wire::RegisterAsset& asset, const Context& context,
                      const ReadView& view) {
    const bool must_sign = needs_co_owners(asset, context, view);
    for (const wire::OwnershipShare& owner : asset.owners()) {
        const auto& id = owner.organisation();
        SANQUAN_TRY_PASS(require_confirmed(view, context, id));
        if (must_sign && !context.signers.contains(id) &&
            load_existing<wire::OrganisationRecord>(view, keys::organisation(id)).threshold() !=
                0) {
            return refuse(Code::kOwnerSignatureMissing, {fact("missing_signature_of", id)},
                          {fact("signature_of", id)});
        }
    }
    return kPass;
}

Verdict check_parties(const wire::AggregateAssets& aggregation, const Context& context,
                      const ReadView& view) {
    return check_parties(aggregation.output(), context, view);
}

Verdict check_parties(const wire::SeparateAsset& separation, const Context& context,
                      const ReadView& view) {
    return require_confirmed(view, context, separation.owner());
}

Verdict check_parties(const wire::TradeOwnership& sale, const Context& context,
                      const ReadView& view) {
    return require_confirmed(view, context, sale.buyer());
}

Verdict check_parties(const wire::TransferShares& sale, const Context& context,
                      const ReadView& view) {
    SANQUAN_TRY_PASS(require_confirmed(view, context, sale.seller()));
    return require_confirmed(view, context, sale.buyer());
}

Verdict check_parties(const wire::GrantRight& grant, const Context& context, const ReadView& view) {
    if (grant.right() != wire::USAGE) {
        SANQUAN_TRY_PASS(require_confirmed(view, context, grant.holder()));
    }
    return require_confirmed(view, context, context.sender);
}

Verdict check_parties(const wire::SubmitBid&, const Context& context, const ReadView& view) {
    return require_confirmed(view, context, context.sender);
}

Verdict check_parties(const wire::ObjectToAsset&, const Context& context, const ReadView& view) {
    return require_confirmed(view, context, context.sender);
}

Verdict check_parties(const wire::CreateListing&, const Context& context, const ReadView& view) {
    return require_confirmed(view, context, context.sender);
}

}  // namespace

Verdict check_identities(const wire::Operation& operation, const Context& context,
                         const ReadView& view) {
    return apply_if_named<columns::kIdentities>(
        operation, [&](const auto& message) { return check_parties(message, context, view); });
}

}  // namespace sanquan::contracts
