#include "contracts/rights/revenue/earlier_terms.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/revenue/revenue_terms.h"

namespace sanquan::contracts {
namespace {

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

}  // namespace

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

}  // namespace sanquan::contracts
