#include "contracts/parties/identity.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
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

Verdict check_owners_identities(const wire::RegisterAsset& asset, const Context& context,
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

}  // namespace

Verdict check_identities(const wire::Operation& operation, const Context& context,
                         const ReadView& view) {
    if (operation.has_trade_ownership()) {
        return require_confirmed(view, context, operation.trade_ownership().buyer());
    }
    if (operation.has_transfer_shares()) {
        SANQUAN_TRY_PASS(require_confirmed(view, context, operation.transfer_shares().seller()));
        return require_confirmed(view, context, operation.transfer_shares().buyer());
    }
    if (operation.has_separate_asset()) {
        return require_confirmed(view, context, operation.separate_asset().owner());
    }
    if (operation.has_register_asset()) {
        return check_owners_identities(operation.register_asset(), context, view);
    }
    if (operation.has_aggregate_assets()) {
        return check_owners_identities(operation.aggregate_assets().output(), context, view);
    }
    if (operation.has_grant_right() && operation.grant_right().right() != wire::USAGE) {
        SANQUAN_TRY_PASS(require_confirmed(view, context, operation.grant_right().holder()));
    }
    const bool acts_on_others = operation.has_submit_bid() || operation.has_object_to_asset() ||
                                operation.has_grant_right() || operation.has_create_listing();
    return acts_on_others ? require_confirmed(view, context, context.sender) : kPass;
}

}  // namespace sanquan::contracts
