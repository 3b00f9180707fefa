// RevokeRight 撤销: one record changes; every grant that rests on it is dead from then on
// (grant_live walks the chain). Whoever owns the asset now may revoke, and who passed a right on that
// it holds; who sold the asset may no more. A paid licence (paid.h) is revoked with its
// holder's signature, or for cause by an authority, subject to appeal (revocations.h).
#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/revenue/price_setters.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

bool may_revoke(const ReadView& view, const Context& context, const wire::GrantRecord& grant,
                bool is_protected, bool is_owner) {
    const std::string& sender = context.sender;
    const bool passed_it_on = !grant.parent().empty() && sender == grant.grantor();
    if (is_owner || passed_it_on) {
        // What was sold and paid for is not taken back by those who sold it.
        if (is_protected || context.signers.contains(grant.holder())) {
            return context.signers.contains(grant.holder());
        }
        // Nor is anything by who has lost the right since, but for cause.
        if (is_owner || chain_in_force(view, context, term_chain(view, grant.parent())).passed()) {
            return true;
        }
    }
    constexpr std::array kAuthorities = {wire::INFORMATISATION_AUTHORITY, wire::SECRECY_AUTHORITY,
                                         wire::CYBER_SECURITY_AUTHORITY};
    for (const wire::Role role : kAuthorities) {
        if (holds_role(view, context, sender, role)) {
            return true;
        }
    }
    return authority_of_sector(view, context, sender, sector_of(grant.asset())).passed();
}

// A sale reads only so many grants of co-owners, so they need a way to shorten their lists.
void unlist_revoked_of_co_owner(const wire::GrantRecord& grant, Overlay& overlay) {
    const wire::AssetRecord asset = load_asset(overlay, grant.asset());
    if (asset.owners_size() == 1 || share_of(asset, grant.holder()) == 0) {
        return;
    }
    const Bytes key = keys::right(grant.asset(), grant.holder());
    auto held = load_existing<wire::HolderRecord>(overlay, key);
    auto& ids = *held.mutable_grants();
    // The newest one stays, so the record is never empty.
    const auto newest = ids.end() - 1;
    ids.erase(std::remove_if(
                  ids.begin(), newest,
                  [&](const std::string& id) { return peek_term(overlay, id)->revoked_ms() != 0; }),
              newest);
    store(overlay, key, held);
}

}  // namespace

Verdict RevokeRightContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (!operation.evidence().empty()) {
        SANQUAN_TRY_PASS(check_digest("evidence", operation.evidence()));
    }
    return check_reason(operation.reason());
}

Verdict RevokeRightContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const std::string& id = stage.operation.grant();
    SANQUAN_TRY_PASS(require_grant(view, id));
    const auto grant = load_existing<wire::GrantRecord>(view, keys::grant(id));
    const Context& context = stage.context;
    const bool is_owner =
        owner_may(view, context, context.sender, grant.asset(), wire::VETO).passed();
    const bool is_protected =
        is_paid(view, context, id, grant) ||
        (!context.has(Change::kUnpaidLicencesRevocable) && !grant.order().empty());
    if (!may_revoke(view, context, grant, is_protected, is_owner)) {
        return refuse(Code::kNotRevoker,
                      {fact("sender", stage.context.sender), fact("order", grant.order())},
                      {!is_protected ? fact("sender", "an owner of the asset")
                                     : fact("signature_of", "the grant's holder")});
    }
    if (is_owner && !context.signers.contains(grant.holder()) &&
        !may_revoke(view, context, grant, is_protected, /*is_owner=*/false)) {
        SANQUAN_TRY_PASS(require_blocking_share(view, context, load_asset(view, grant.asset())));
    }
    if (grant.revoked_ms() != 0 && (!context.has(Change::kSaleShowsBurdens) ||
                                    grant.revoked_by() == context.sender || !is_spared(view, id))) {
        return refuse(Code::kGrantRevoked,
                      {fact("grant", id), fact("revoked_by", grant.revoked_by()),
                       fact("revoked_at", TimeMs{grant.revoked_ms()})});
    }
    const bool is_voluntary =
        (is_owner || context.sender == grant.grantor()) && context.signers.contains(grant.holder());
    return is_voluntary ? require_early_end_signed(view, context, grant) : kPass;
}

Outcome RevokeRightContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const std::string& id = stage.operation.grant();
    auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(id));
    if (grant.revoked_ms() == 0) {
        grant.set_revoked_ms(stage.context.time.value);
    }
    grant.set_revoked_by(stage.context.sender);
    store(overlay, keys::grant(id), grant);
    if (stage.context.has(Change::kSellerKeepsNothing)) {
        unlist_revoked_of_co_owner(grant, overlay);
    }
    return {id, {fact("asset", grant.asset()), fact("holder", grant.holder())}};
}

}  // namespace sanquan::contracts
