#include "node/reports/listing_ends.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

bool awaits_successor(const Agenda& agenda, const wire::ListingRecord& listing) {
    const auto offers = agenda.notes.offers.find(listing.terms().asset());
    return offers != agenda.notes.offers.end() &&
           std::ranges::any_of(offers->second, [&](const std::string& other) {
               return contracts::plan_of(agenda.state, other)->plan().replaces() == listing.id();
           });
}

// Whether the seller could sell a whole term after `sale_ms`. An owner gives itself the right that it lacks.
bool can_extend(const Agenda& agenda, const wire::ListingRecord& listing, std::uint64_t sale_ms) {
    const wire::CreateListing& terms = listing.terms();
    if (contracts::share_of(*contracts::peek_asset(agenda.state, terms.asset()), listing.seller()) >
        0) {
        return true;
    }
    const auto held = contracts::or_blank(contracts::peek<wire::HolderRecord>(
        agenda.state, keys::right(terms.asset(), listing.seller())));
    return std::ranges::any_of(held->grants(), [&](const std::string& id) {
        const auto chain = contracts::term_chain(agenda.state, id);
        const wire::GrantRecord& grant = *chain.front().record;
        return grant.right() == wire::OPERATION_MANAGEMENT &&
               shortfall(terms.licence_term_ms(), grant.valid_until_ms()) > sale_ms &&
               chain_in_force(agenda.state, agenda.source.context, chain).passed();
    });
}

// Returns whether the seller can act alone.
bool advise_seller(const Agenda& agenda, const wire::ListingRecord& listing, std::uint64_t sale_ms,
                   Item& item) {
    const std::string sell = "sanquan sell --asset " + listing.terms().asset();
    if (can_extend(agenda, listing, sale_ms)) {
        item.command = sell + " --listing " + listing.id() + " --extend";
        return true;
    }
    const std::string command = '`' + sell + " --operator " + listing.seller() + " --extend`";
    item.about = Cell("First ask the owners for a longer right: " + command,
                      "请先向所有权人申请延长授权：" + command);
    return false;
}

}  // namespace

void add_listing_end(Agenda& agenda, const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    if (!agenda.asks_about(listing.seller()) || awaits_successor(agenda, listing)) {
        return;
    }
    Item item{keys::listing(listing.id()), listing.id(), terms.asset(),
              terms.valid_until_ms(),      {},           terms.price()};
    if (agenda.has_holdings()) {
        advise_seller(agenda, listing, terms.valid_until_ms(), item);
    }
    agenda.add(Duty::kListingEnds, listing.seller(), item);
}

void add_barred_renewals(Agenda& agenda, const wire::ListingRecord& listing, std::uint64_t end_ms) {
    const std::string& asset = listing.terms().asset();
    if (awaits_successor(agenda, listing)) {
        return;
    }
    // SECURITY: members read listings, but only the seller and the owners may learn when the customers' licences end.
    const Item plain{keys::grant(listing.terms().grant()), listing.id(), asset, end_ms};
    Item sellers = plain;
    if (!advise_seller(agenda, listing, end_ms, sellers)) {
        Item owners = plain;
        owners.detail = listing.seller();
        for (const wire::OwnershipShare& owner :
             contracts::peek_asset(agenda.state, asset)->owners()) {
            agenda.add(Duty::kExtendRight, owner.organisation(), owners);
        }
    }
    agenda.add(Duty::kRenewalsBarred, listing.seller(), sellers);
}

}  // namespace sanquan::reports
