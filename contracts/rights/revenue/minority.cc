#include "contracts/rights/revenue/minority.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/revenue/shares.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

bool is_mostly_held(const google::protobuf::RepeatedPtrField<wire::OwnershipShare>& owners,
                    const std::set<std::string>& holders) {
    std::uint64_t held = 0;
    for (const wire::OwnershipShare& owner : owners) {
        held += holders.contains(owner.organisation()) ? owner.basis_points() : 0;
    }
    return 2 * held > kBasisPointsWhole;
}

// The signers of the grant who are still owners, and the seller if it is their company or has taken their place.
std::set<std::string> majority_side(const ReadView& view, const RoyaltySource& source,
                                    const std::string& seller) {
    std::set<std::string> side;
    for (const std::string& signer : source.promise->majority()) {
        if (share_of(*source.record, signer) > 0) {
            side.insert(signer);
        }
    }
    const auto company = peek<tables::Stakes>(view, seller);
    if ((company && is_mostly_held(company->owners(), side)) ||
        is_mostly_held(source.record->owners(), {seller})) {
        side.insert(seller);
    }
    return side;
}

// `apart` holds the royalties that owners get for other assets, which are not redistributed.
void level_minority(Shares& shares, const wire::AssetRecord& asset,
                    const std::set<std::string>& majority, Dues apart) {
    const auto earned = [&](const std::string& payee) {
        const std::uint64_t points = points_of(shares, payee);
        return points - std::min(points, apart[payee]);
    };
    std::uint64_t pool = 0;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        pool += majority.contains(owner.organisation()) ? 0 : earned(owner.organisation());
    }
    for (const std::string& member : majority) {
        pool += earned(member);
    }
    for (const wire::OwnershipShare& owner : asset.owners()) {
        const std::string& id = owner.organisation();
        const std::uint64_t due =
            ((pool * owner.basis_points()) + kBasisPointsWhole - 1) / kBasisPointsWhole;
        std::uint64_t missing = majority.contains(id) ? 0 : due - std::min(due, earned(id));
        for (auto member = majority.begin(); missing > 0 && member != majority.end(); ++member) {
            const std::uint64_t has = earned(*member);
            const std::uint64_t own = pool * share_of(asset, *member) / kBasisPointsWhole;
            missing -=
                move_points(shares, *member, id, std::min(missing, has - std::min(has, own)));
        }
    }
}

// A pact lasts until its end date even if its grant is revoked, because the majority alone could
// revoke that.
Shared<wire::PactRecord> running_pact(const ReadView& view, const Context& context,
                                      const std::string& code, const wire::AssetRecord& asset) {
    const auto pact = peek<tables::RevenuePact>(view, code);
    const auto is_owner = [&](const std::string& party) { return share_of(asset, party) > 0; };
    return pact && context.time.value < pact->until_ms() &&
                   std::ranges::any_of(pact->owners(), is_owner)
               ? pact
               : nullptr;
}

// Null if all owners sign.
Shared<wire::PactRecord> binding_pact(const ReadView& view, const Context& context,
                                      const std::string& code, const wire::AssetRecord& asset) {
    const bool is_unanimous =
        std::ranges::all_of(asset.owners(), [&](const wire::OwnershipShare& owner) {
            return context.signers.contains(owner.organisation());
        });
    return is_unanimous ? nullptr : running_pact(view, context, code, asset);
}

}  // namespace

Verdict require_pact_kept(const ReadView& view, const Context& context,
                          const wire::GrantRight& grant, bool can_earn) {
    const auto asset = peek_asset(view, grant.asset());
    const auto pact = binding_pact(view, context, grant.asset(), *asset);
    if (!pact) {
        return kPass;
    }
    const auto remedies = [&](const wire::Money& least) {
        return std::vector{fact("currency", least.currency()), fact("at_least", amount_of(least)),
                           fact("signature_of", "every owner"),
                           fact("not_before", TimeMs{pact->until_ms()})};
    };
    const bool lets_outsider_use =
        std::ranges::count(grant.actions(), wire::USE) > 0 && share_of(*asset, grant.holder()) == 0;
    if (lets_outsider_use &&
        undercuts(least_payment(grant.constraints()).value_or(wire::Money()), pact->price_min())) {
        return refuse(Code::kBelowLeastPrice, {fact("field", "constraints")},
                      remedies(pact->price_min()));
    }
    if (!can_earn) {
        return kPass;
    }
    if (undercuts(grant.price_min(), pact->price_min())) {
        return refuse(Code::kBelowLeastPrice, {fact("field", "price_min")},
                      remedies(pact->price_min()));
    }
    if (undercuts(grant.per_calls() > pact->per_calls() ? wire::Money() : grant.call_price_min(),
                  pact->call_price_min())) {
        return refuse(Code::kBelowLeastCallPrice,
                      {fact("field", "call_price_min"), fact("calls", pact->per_calls())},
                      remedies(pact->call_price_min()));
    }
    return kPass;
}

Verdict require_pact_allows_gift(const ReadView& view, const Context& context,
                                 const std::string& code) {
    const auto pact = binding_pact(view, context, code, *peek_asset(view, code));
    return pact && (undercuts({}, pact->price_min()) || undercuts({}, pact->call_price_min()))
               ? refuse(Code::kBelowLeastPrice, {fact("asset", code)},
                        {fact("signature_of", "every owner"),
                         fact("not_before", TimeMs{pact->until_ms()})})
               : kPass;
}

void note_majority(Overlay& overlay, const Context& context, const wire::GrantRight& grant,
                   wire::PromiseRecord& promise) {
    const auto asset = peek_asset(overlay, grant.asset());
    // A sole owner that operates its own data may take on co-owners later.
    if (asset->owners_size() == 1 && share_of(*asset, grant.holder()) == 0) {
        return;
    }
    for (const wire::OwnershipShare& owner : asset->owners()) {
        if (context.signers.contains(owner.organisation())) {
            promise.add_majority(owner.organisation());
        } else {
            *promise.add_minority() = owner;
        }
    }
    const auto pact = running_pact(overlay, context, grant.asset(), *asset);
    if (promise.minority().empty()) {
        wire::PactRecord agreed;
        *agreed.mutable_owners() = promise.majority();
        agreed.set_owners_basis_points(grant.owners_basis_points());
        agreed.set_until_ms(grant.valid_until_ms());
        *agreed.mutable_price_min() = grant.price_min();
        *agreed.mutable_call_price_min() = grant.call_price_min();
        agreed.set_per_calls(std::max(grant.per_calls(), 1U));
        const bool states_terms =
            grant.owners_basis_points() != 0 || grant.has_price_min() || grant.has_call_price_min();
        // The new terms do not replace a pact that lasts longer than this grant.
        if (states_terms && asset->owners_size() > 1 &&
            (!pact || pact->until_ms() <= agreed.until_ms())) {
            store(overlay, keys::pact(grant.asset()), agreed);
        }
        return;
    }
    if (pact) {
        promise.set_minority_basis_points(pact->owners_basis_points());
    }
}

bool has_minority(const RoyaltySource& source) {
    return source.promise && !source.promise->majority().empty() &&
           std::ranges::any_of(source.record->owners(), [&](const wire::OwnershipShare& owner) {
               return std::ranges::count(source.promise->majority(), owner.organisation()) == 0;
           });
}

void level_minorities(wire::Split& split, const ReadView& view, const Context& context,
                      const wire::AssetRecord& sold, const std::vector<RoyaltySource>& sources) {
    for (const RoyaltySource& source : sources) {
        if (!has_minority(source)) {
            continue;
        }
        const std::set<std::string> majority = majority_side(view, source, split.seller());
        const bool pays_itself =
            majority.contains(split.seller()) ||
            std::ranges::any_of(split.shares(), [&](const wire::SplitShare& share) {
                return is_fee(share) && majority.contains(share.organisation());
            });
        if (!pays_itself && !(source.is_input && is_mostly_held(sold.owners(), majority))) {
            continue;
        }
        spread_among_owners(split);
        // A product's owners accepted its sources' royalties, so those are not redistributed. A
        // source's minority never agreed to the other sources, so nothing is exempt there.
        const std::vector<RoyaltySource> accepted(
            source.is_input ? sources.end() : sources.begin() + 1, sources.end());
        level_minority(*split.mutable_shares(), *source.record, majority,
                       dues_of(view, context, sold, accepted, ""));
    }
}

}  // namespace sanquan::contracts
