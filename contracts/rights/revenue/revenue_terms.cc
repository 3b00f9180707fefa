#include "contracts/rights/revenue/revenue_terms.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/revenue/minimum_call_price.h"
#include "contracts/rights/revenue/minority.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

bool can_earn(const wire::GrantRight& grant) {
    return std::any_of(grant.actions().begin(), grant.actions().end(), [](int action) {
        return action == wire::AGGREGATE || action == wire::LIST || action == wire::SUBLICENSE;
    });
}

Verdict check_stated_terms(const wire::GrantRight& grant, const Context& context,
                           const ReadView& view) {
    const std::uint64_t share = grant.owners_basis_points();
    if (!grant.parent().empty()) {
        return refuse(Code::kRevenueTermsInvalid, {fact("parent_grant", grant.parent())},
                      {fact("sender", "an owner of the asset")});
    }
    if (!can_earn(grant)) {
        return refuse(Code::kRevenueTermsInvalid, {},
                      {fact("actions", "AGGREGATE, LIST or SUBLICENSE")});
    }
    if (share > kBasisPointsWhole) {
        return refuse(Code::kBadShares, {fact("basis_points", share)},
                      {fact("at_most", std::uint64_t{kBasisPointsWhole})});
    }
    // A majority cannot waive what the network promises the minority.
    if (share != 0 && share < parameter(view, context, Parameter::kOwnersShareMin) &&
        signed_share(view, context, load_asset(view, grant.asset())) < kBasisPointsWhole) {
        return refuse(Code::kOwnerShareTooLow, {fact("basis_points", share)},
                      {fact("signature_of", "every owner"),
                       parameter_fact(view, context, Parameter::kOwnersShareMin)});
    }
    SANQUAN_TRY_PASS(check_minimum_call_price(view, grant));
    if (!grant.has_price_min()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(check_money(grant.price_min()));
    return require_currency(view, grant.price_min().currency());
}

// Otherwise an operator could give a friend what it may not sell cheaply. An exclusive licence that
// is paid per use would shut everybody out for nothing, so it must be bought with an order.
Verdict check_licence_price(const wire::GrantRight& licence, const RoyaltySource& source) {
    if (!source.terms || !source.terms->has_price_min()) {
        return kPass;
    }
    if (licence.exclusive()) {
        return refuse(Code::kBelowLeastPrice, {fact("asset", source.asset)},
                      {fact("operation", "create_listing")});
    }
    Constraints needed;
    wire::Constraint& least = *needed.Add();
    least.set_left_operand("payAmount");
    least.set_operator_("gteq");
    least.add_right_operand(amount_of(source.terms->price_min()).to_string());
    least.set_unit(source.terms->price_min().currency());
    return within(licence.constraints(), needed) == Truth::kTrue
               ? kPass
               : refuse(Code::kBelowLeastPrice, {fact("asset", source.asset)},
                        {fact("within", to_text(least))});
}

// check_money() and the bound on per_calls leave room for these products.
bool lowers_call_price(const wire::GrantRight& grant, const wire::PromiseRecord& promise) {
    const auto times = [](const wire::Money& money, std::uint32_t calls) {
        return make_money(money.currency(),
                          amount_of(money).times(std::max(calls, 1U)).value_or(amount_of(money)));
    };
    return undercuts(times(grant.call_price_min(), promise.per_calls()),
                     times(promise.call_price_min(), grant.per_calls()));
}

// The terms of the grant `earlier` that the new one falls short of.
std::vector<Fact> terms_lowered(const ReadView& view, const Context& context,
                                const wire::GrantRight& grant, const std::string& earlier) {
    const auto terms = or_blank(peek<tables::Revenue>(view, earlier));
    const auto promise = or_blank(peek<tables::RevenuePromise>(view, earlier));
    const std::uint64_t share = grant.owners_basis_points() != 0
                                    ? grant.owners_basis_points()
                                    : parameter(view, context, Parameter::kOwnersShareMin);
    const auto money_fact = [](const char* name, const wire::Money& money) {
        return fact(name, money.currency() + " " + amount_of(money).to_string());
    };
    std::vector<Fact> lowered;
    if (terms->stated() && share < terms->owners_basis_points()) {
        lowered.push_back(fact("owners_basis_points", terms->owners_basis_points()));
    }
    if (undercuts(grant.price_min(), terms->price_min())) {
        lowered.push_back(money_fact("price_min", terms->price_min()));
    }
    if (lowers_call_price(grant, *promise)) {
        lowered.push_back(money_fact("call_price_min", promise->call_price_min()));
        lowered.push_back(fact("calls", promise->per_calls()));
    }
    return lowered;
}

// This is how co-owners change the price at which one of them sells, and released programs cannot set lowers_terms.
bool is_agreed_among_owners(const ReadView& view, const Context& context,
                            const wire::GrantRight& grant) {
    const auto asset = peek_asset(view, grant.asset());
    const auto own = share_of(*asset, grant.holder());
    return own == kBasisPointsWhole ||
           (own != 0 && signed_share(view, context, *asset) == kBasisPointsWhole);
}

// Keeps owners from lowering their terms by accident. An operator with two grants can sell under
// the cheaper one. So a second grant must keep the royalty rate and the minimum prices that a
// running one states, unless the owners set `lowers_terms`. Co-owners who all sign a grant to one
// of themselves need not set it.
Verdict require_earlier_terms_kept(const ReadView& view, const Context& context,
                                   const wire::GrantRight& grant) {
    if (!context.has(Change::kSecondGrantsKeepTerms) || grant.lowers_terms() ||
        is_agreed_among_owners(view, context, grant)) {
        return kPass;
    }
    const auto held = or_blank(peek<tables::Right>(view, grant.asset(), grant.holder()));
    // A later grant that lasts as long has replaced the terms of an earlier one.
    std::uint64_t replaced_until_ms = context.time.value;
    // BOUND: limits::kHolderGrantsMax
    for (auto id = held->grants().rbegin(); id != held->grants().rend(); ++id) {
        if (!exists<tables::Revenue>(view, *id)) {
            continue;
        }
        const auto earlier = peek_term(view, *id);
        if (earlier->parent().empty() && earlier->revoked_ms() == 0 &&
            replaced_until_ms < earlier->valid_until_ms()) {
            replaced_until_ms = earlier->valid_until_ms();
            if (std::vector<Fact> lowered = terms_lowered(view, context, grant, *id);
                !lowered.empty()) {
                return refuse(Code::kGrantLowersTerms, {fact("grant", *id)}, std::move(lowered));
            }
        }
    }
    return kPass;
}

void write_promise(const wire::GrantRight& grant, const std::string& id, const Context& context,
                   Overlay& overlay) {
    wire::PromiseRecord promise;
    if (grant.parent().empty()) {
        note_majority(overlay, context, grant, promise);
    } else {
        promise = *or_blank(peek<tables::RevenuePromise>(overlay, grant.parent()));
    }
    if (!amount_of(grant.call_price_min()).is_zero()) {
        *promise.mutable_call_price_min() = grant.call_price_min();
        promise.set_per_calls(std::max(grant.per_calls(), 1U));
    }
    if (promise.has_call_price_min() || !promise.majority().empty()) {
        promise.set_asset(grant.asset());
        promise.set_holder(grant.holder());
        store(overlay, keys::promise(id), promise);
    }
}

}  // namespace

std::uint32_t outvoted_share(const RoyaltySource& source, const std::string& owner) {
    if (!source.promise) {
        return 0;
    }
    const auto& minority = source.promise->minority();
    const auto found = std::ranges::find(minority, owner, &wire::OwnershipShare::organisation);
    return found == minority.end() ? 0 : found->basis_points();
}

std::vector<RoyaltySource> royalty_sources_of(const ReadView& view, const std::string& asset,
                                              const std::string& grant) {
    const auto load_source = [&](const std::string& code, const std::string& under) {
        RoyaltySource found{code, peek_asset(view, code), code != asset,
                            under.empty() ? nullptr : peek<tables::Revenue>(view, under), under};
        if (found.terms && found.record->owners_size() > 1) {
            found.promise = peek<tables::RevenuePromise>(view, under);
        }
        return found;
    };
    // BOUND: the inputs that sources_of() finds, but with one read fewer for each that is not derived.
    std::vector<RoyaltySource> sources{load_source(asset, grant)};
    std::set<std::string> visited;
    for (std::size_t next = 0; next < sources.size(); ++next) {
        if (sources[next].record->derived() && visited.insert(sources[next].asset).second) {
            const auto derivation =
                load_existing<wire::DerivationRecord>(view, keys::derivation(sources[next].asset));
            for (const wire::AggregationInput& input : derivation.inputs()) {
                sources.push_back(load_source(input.asset(), input.grant()));
            }
        }
    }
    if (grant.empty()) {
        sources.erase(sources.begin());
    }
    return sources;
}

Verdict require_minimum_price(const std::vector<RoyaltySource>& sources, const wire::Money& price) {
    for (const RoyaltySource& source : sources) {
        if (!source.terms || !source.terms->has_price_min()) {
            continue;
        }
        const wire::Money& least = source.terms->price_min();
        if (price.currency() != least.currency() || amount_of(price) < amount_of(least)) {
            return refuse(Code::kBelowLeastPrice,
                          {fact("asset", source.asset), fact("price", amount_of(price))},
                          {fact("currency", least.currency()), fact("at_least", amount_of(least))});
        }
    }
    return kPass;
}

Verdict check_revenue_terms(const wire::GrantRight& grant, const Context& context,
                            const ReadView& view) {
    if (!context.has(Change::kOwnShares)) {
        return kPass;
    }
    if (grant.owners_basis_points() != 0 || grant.has_price_min() || grant.has_call_price_min() ||
        grant.per_calls() != 0) {
        SANQUAN_TRY_PASS(check_stated_terms(grant, context, view));
    }
    if (context.has(Change::kGrantsKeepOwnersPact) && grant.parent().empty()) {
        SANQUAN_TRY_PASS(require_pact_kept(view, context, grant, can_earn(grant)));
    }
    if (grant.right() == wire::USAGE) {
        for (const RoyaltySource& source :
             royalty_sources_of(view, grant.asset(), grant.parent())) {
            SANQUAN_TRY_PASS(check_licence_price(grant, source));
        }
    }
    return grant.parent().empty() && can_earn(grant)
               ? require_earlier_terms_kept(view, context, grant)
               : kPass;
}

void write_revenue_terms(const wire::GrantRight& grant, const std::string& id,
                         const Context& context, Overlay& overlay) {
    if (!context.has(Change::kOwnShares) || !can_earn(grant)) {
        return;
    }
    std::optional<wire::RevenueTermsRecord> terms;
    if (grant.parent().empty()) {
        const auto least =
            static_cast<std::uint32_t>(parameter(overlay, context, Parameter::kOwnersShareMin));
        terms.emplace().set_asset(grant.asset());
        terms->set_stated(grant.owners_basis_points() != 0);
        terms->set_owners_basis_points(terms->stated() ? grant.owners_basis_points() : least);
        if (!amount_of(grant.price_min()).is_zero()) {
            *terms->mutable_price_min() = grant.price_min();
        }
    } else {
        terms = load<wire::RevenueTermsRecord>(overlay, keys::revenue(grant.parent()));
    }
    if (terms) {
        terms->set_holder(grant.holder());
        store(overlay, keys::revenue(id), *terms);
    }
    if (context.has(Change::kPromisedSharesPaid)) {
        write_promise(grant, id, context, overlay);
    }
}

bool undercuts(const wire::Money& price, const wire::Money& agreed) {
    return !amount_of(agreed).is_zero() &&
           (price.currency() != agreed.currency() || amount_of(price) < amount_of(agreed));
}

}  // namespace sanquan::contracts
