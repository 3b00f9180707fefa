#include "client/trade/sell/listing/grant_plan.h"

#include <algorithm>
#include <cstdint>

#include "client/trade/sell/listing/listing_plan.h"

namespace sanquan::trade {
namespace {

std::uint64_t sold_term_ms(const Sale& sale) {
    return sale.terms.term_ms == 0 && sale.listed ? sale.listed->licence_term_ms()
                                                  : sale.terms.term_ms;
}

// Unless the run asks for a later end, a grant with new terms ends no later than the present one.
std::uint64_t latest_grant_end_ms(const Sale& sale) {
    return std::max(sale.way.grant_until_ms, sale.latest_grant_end_ms);
}

std::uint64_t new_grant_end_ms(const Sale& sale) {
    const std::uint64_t now_ms = sale.way.time_ms;
    const std::uint64_t latest_ms = std::max(latest_grant_end_ms(sale), now_ms);
    const std::uint64_t offer_ends_ms = std::max(
        sale.terms.until_ms == 0 ? now_ms + kOfferMs : sale.terms.until_ms,
        sale.listed && !is_chosen(sale, sale.options.until) ? sale.listed->valid_until_ms() : 0);
    // The ledger counts the longest term from the start, which is a little earlier than the node assumed.
    return std::min(latest_ms - std::min(latest_ms - now_ms, kSaleDayMs) / 100,
                    offer_ends_ms + 2 * std::min(sold_term_ms(sale), latest_ms) + kSettlingMs);
}

// An extension repeats what the owners have agreed.
void set_owners_terms(const SellingParty& party, const Sale& sale, wire::GrantRight& grant) {
    const SaleTerms& terms = sale.terms;
    if (sale.granted && needs_longer_grant(sale) && !needs_co_owners_again(sale)) {
        grant.set_owners_basis_points(sale.granted->owners_basis_points());
        if (sale.granted->has_price_min()) {
            *grant.mutable_price_min() = sale.granted->price_min();
        }
    } else {
        grant.set_owners_basis_points(terms.seller == party.id ? co_owners_share(terms)
                                                               : terms.owners_share);
        // The co-owners are asked again just because the terms change, and their draft says so.
        grant.set_lowers_terms(party.has_rules_5 && needs_co_owners_again(sale));
        // Calls alone and a free trial have a free licence, which a minimum price would forbid.
        if (sale.options.price.is_set || (!sale.is_api() && !is_free_trial(sale))) {
            *grant.mutable_price_min() = terms.price;
        }
    }
    const wire::CallOffer least =
        terms.calls.has_price() ? terms.calls : sale.minimum_call_price.value_or(wire::CallOffer());
    if (party.has_rules_4 && least.has_price()) {
        *grant.mutable_call_price_min() = least.price();
        grant.set_per_calls(least.per_calls());
    }
}

}  // namespace

bool asks_for_later_end(const Sale& sale) {
    return sale.options.extend.is_stated || sale.options.until.is_stated;
}

bool needs_longer_grant(const Sale& sale) {
    if (!asks_for_later_end(sale) || sale.way.grant.empty() || sale.latest_grant_end_ms == 0) {
        return false;
    }
    const std::uint64_t present_ms = sale.way.grant_until_ms;
    const std::uint64_t new_ms = new_grant_end_ms(sale);
    if (sale.options.until.is_stated) {
        const std::uint64_t last_ms = sale.terms.until_ms + sold_term_ms(sale);
        return last_ms > present_ms && last_ms <= new_ms;
    }
    // A network may allow only short rights.
    const std::uint64_t left_ms = new_ms - std::min(new_ms, sale.way.time_ms);
    return new_ms > present_ms + std::min(kLeastExtensionMs, left_ms / 4);
}

std::uint64_t planned_grant_end_ms(const Sale& sale) {
    return needs_longer_grant(sale) ? new_grant_end_ms(sale) : sale.way.grant_until_ms;
}

wire::GrantRight planned_grant(const SellingParty& party, const Sale& sale) {
    wire::GrantRight grant;
    grant.set_asset(sale.file.asset);
    grant.set_holder(sale.terms.seller);
    grant.set_right(wire::OPERATION_MANAGEMENT);
    for (const auto action :
         {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
        grant.add_actions(action);
    }
    grant.set_valid_from_ms(sale.way.time_ms);
    grant.set_valid_until_ms(new_grant_end_ms(sale));
    if (sale.terms.seller != party.id || is_co_owned(sale)) {
        set_owners_terms(party, sale, grant);
    }
    return grant;
}

bool is_running_out(const Sale& sale) {
    if (!sale.listed || sale.way.grant.empty()) {
        return false;
    }
    const std::uint64_t now_ms = sale.way.time_ms;
    const std::uint64_t term_ms = sale.listed->licence_term_ms();
    // No right could be long enough to renew a licence of many years at once.
    const std::uint64_t renewal_ms = term_ms + std::min(term_ms, kLeastExtensionMs);
    return (!sale.options.until.is_set &&
            sale.listed->valid_until_ms() < now_ms + kLeastExtensionMs) ||
           sale.way.grant_until_ms < now_ms + renewal_ms;
}

}  // namespace sanquan::trade
