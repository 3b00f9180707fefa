#include "node/reports/deals/alert_facts.h"

#include <algorithm>
#include <string_view>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/base/number.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "node/reports/deals/deals.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::deals {
namespace {

using alerts::DealFacts;

// 0 for any other row, and for a correction, whose detail goes on after the number.
std::uint32_t edition_added_by(const journal::Row& row) {
    constexpr std::string_view kPrefix = "EDITION ";
    return row.kind == journal::Kind::kAsset && row.detail.starts_with(kPrefix)
               ? parse_whole<std::uint32_t>(row.detail.substr(kPrefix.size())).value_or(0)
               : 0;
}

DealFacts facts_of_edition(const ReadView& state, const contracts::Context& now,
                           const journal::Row& row) {
    DealFacts facts;
    const auto edition = contracts::find_edition(state, row.asset, edition_added_by(row));
    if (edition && !contracts::is_trivial_content(now, edition->content())) {
        facts.event = steps::repeated_edition(state, *edition) == 0
                          ? DealFacts::Event::kFreshEdition
                          : DealFacts::Event::kRepeatedEdition;
        facts.owner = contracts::peek_asset(state, row.asset)->owners(0).organisation();
    }
    return facts;
}

// The most that the owners would get of this order under a running grant to the same holder that allows it.
Amount best_owners_part(const ReadView& state, const contracts::RoyaltySource& source,
                        const journal::Row& row) {
    using namespace contracts;
    const int needed = source.is_input ? wire::AGGREGATE : wire::LIST;
    const auto held = or_blank(peek<tables::Right>(state, source.asset, source.terms->holder()));
    Amount best;
    // BOUND: limits::kHolderGrantsMax
    for (const std::string& id : held->grants()) {
        const auto terms = peek<tables::Revenue>(state, id);
        if (!terms || id == source.grant) {
            continue;
        }
        const auto grant = peek_existing<tables::Grant>(state, id);
        if (grant->parent().empty() && grant->revoked_ms() == 0 &&
            grant->valid_from_ms() <= row.time.value && row.time.value < grant->valid_until_ms() &&
            std::ranges::count(grant->actions(), needed) != 0) {
            const wire::Money& least = terms->price_min();
            const Amount price = std::max(
                *row.amount, least.currency() == row.currency ? amount_of(least) : Amount());
            best = std::max(best, price.share_rounded_up(terms->owners_basis_points()));
        }
    }
    return best;
}

// The rules enforce the grant that a listing names. But a holder of several grants may name the cheapest.
std::optional<alerts::Underpayment> underpayment_in(const ReadView& state,
                                                    const wire::CreateListing& listing,
                                                    const journal::Row& row) {
    for (const contracts::RoyaltySource& source :
         contracts::royalty_sources_of(state, row.asset, listing.grant())) {
        if (!source.terms || contracts::share_of(*source.record, row.seller) != 0) {
            continue;
        }
        std::uint32_t points = 0;
        for (const wire::SplitShare& share : listing.split()) {
            if (contracts::share_of(*source.record, share.organisation()) != 0) {
                points += share.basis_points();
            }
        }
        const Amount given =
            row.amount->share_rounded_up(std::max(points, source.terms->owners_basis_points()));
        if (const Amount asked = best_owners_part(state, source, row); given < asked) {
            return {{source.record->owners(0).organisation(), source.grant, given, asked}};
        }
    }
    return std::nullopt;
}

}  // namespace

bool has_alert_facts(const journal::Row& row) {
    return row.kind == journal::Kind::kOrder || row.kind == journal::Kind::kRefund ||
           edition_added_by(row) != 0;
}

DealFacts alert_facts(const ReadView& state, const contracts::Context& now,
                      const journal::Row& row) {
    if (edition_added_by(row) != 0) {
        return facts_of_edition(state, now, row);
    }
    DealFacts facts;
    const auto deal = has_alert_facts(row) ? deal_of(state, now, row) : std::nullopt;
    if (!deal) {
        return facts;
    }
    facts.agreed = accounting::magnitude_of(deal->agreed);
    facts.listed = accounting::magnitude_of(deal->listed.value_or(0));
    if (row.kind == journal::Kind::kOrder) {
        facts.event =
            deal->way == Way::kTrial ? DealFacts::Event::kTrial : DealFacts::Event::kOrder;
        facts.is_deposit = deal->way == Way::kSubscription || deal->way == Way::kCalls;
        facts.is_renewal = row.detail.find("RENEWS ") != std::string::npos;
        if (const auto listing =
                contracts::peek<contracts::tables::Listing>(state, deal->listing)) {
            facts.term_ms = listing->terms().licence_term_ms();
            if (row.amount) {
                facts.underpayment = underpayment_in(state, listing->terms(), row);
            }
        }
    } else if (row.operation == "refund_order") {
        facts.event = DealFacts::Event::kRefund;
        facts.refunded = contracts::amount_of(
            contracts::or_blank(contracts::peek<contracts::tables::Refund>(state, deal->order))
                ->refunded());
    } else if (deal->standing == Standing::kCancelled) {
        facts.event = DealFacts::Event::kCancellation;
    }
    return facts;
}

}  // namespace sanquan::deals
