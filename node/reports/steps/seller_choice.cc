#include "node/reports/steps/seller_choice.h"

#include <algorithm>
#include <ranges>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/tenders/franchises.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/orderable.h"

namespace sanquan::steps {
namespace {

bool is_operating_grant(const ReadView& state, const contracts::Context& context,
                        const std::string& grant) {
    return contracts::peek_term(state, grant)->right() == wire::OPERATION_MANAGEMENT &&
           chain_in_force(state, context, contracts::term_chain(state, grant)).passed();
}

std::string newest_operator(const Simulation& simulation) {
    const Question& question = simulation.question;
    const auto index =
        contracts::load<wire::GrantIndexRecord>(question.state, keys::grants(question.asset))
            .value_or(wire::GrantIndexRecord());
    // BOUND: the newest page holds at most limits::kGrantsPerPage.
    for (int place = index.grants_size() - 1; place >= 0; --place) {
        if (is_operating_grant(question.state, simulation.now(), index.grants(place))) {
            return contracts::peek_term(question.state, index.grants(place))->holder();
        }
    }
    return {};
}

bool is_live(const Question& question, const wire::ListingRecord& listing) {
    return listing.status() != wire::DELISTED && listing.status() != wire::LISTING_REVOKED &&
           question.block.time.value < listing.terms().valid_until_ms();
}

std::string likeliest_seller(const Simulation& simulation) {
    const Question& question = simulation.question;
    if (question.insight == Insight::kOwnGrant) {
        return question.reader;
    }
    if (!question.intent.seller.empty()) {
        return question.intent.seller;
    }
    for (const wire::ListingRecord& listing : question.listings) {
        if (is_live(question, listing)) {
            return listing.seller();
        }
    }
    if (question.insight == Insight::kWhole) {
        if (operates(question.state, simulation.now(), question.asset, question.reader)) {
            return question.reader;
        }
        if (std::string holder = newest_operator(simulation); !holder.empty()) {
            return holder;
        }
    }
    if (const auto franchise =
            exclusive_franchise(question.state, simulation.now(), sector_of(question.asset))) {
        return franchise->record.platform();
    }
    const wire::AssetRecord asset = contracts::load_asset(question.state, question.asset);
    // `sanquan sell` makes the co-owner who registers a file its officer.
    if (contracts::share_of(asset, asset.responsible_officer()) > 0) {
        return asset.responsible_officer();
    }
    return contracts::share_of(asset, question.reader) > 0
               ? question.reader
               : std::ranges::max(asset.owners(), {}, &wire::OwnershipShare::basis_points)
                     .organisation();
}

}  // namespace

bool operates(const ReadView& state, const contracts::Context& context, const std::string& asset,
              const std::string& organisation) {
    const auto held = contracts::peek<wire::HolderRecord>(state, keys::right(asset, organisation));
    return held && std::ranges::any_of(held->grants(), [&](const std::string& grant) {
               return is_operating_grant(state, context, grant);
           });
}

contracts::Verdict check_selling_grant(const Simulation& simulation, const std::string& grant,
                                       std::uint64_t term_ms) {
    const ReadView& state = simulation.question.state;
    const auto chain = contracts::term_chain(state, grant);
    SANQUAN_TRY_PASS(chain_in_force(state, simulation.now(), chain));
    const wire::GrantRecord& record = *chain.front().record;
    for (const wire::Action action : {wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
        if (std::ranges::count(record.actions(), action) == 0) {
            return contracts::refuse(
                Code::kGrantorMayNot, {},
                {contracts::fact("action_of_parent", contracts::name_of(action))});
        }
    }
    const std::uint64_t left_ms =
        record.valid_until_ms() - std::min(record.valid_until_ms(), simulation.time_ms());
    return term_ms < left_ms
               ? contracts::kPass
               : contracts::refuse(Code::kTermWidened, {},
                                   {contracts::fact("not_after", TimeMs{record.valid_until_ms()})});
}

std::string find_selling_grant(const Simulation& simulation, const std::string& seller,
                               std::uint64_t term_ms) {
    const Question& question = simulation.question;
    const auto held =
        contracts::peek<wire::HolderRecord>(question.state, keys::right(question.asset, seller));
    for (int place = held ? held->grants_size() - 1 : -1; place >= 0; --place) {
        if (check_selling_grant(simulation, held->grants(place), term_ms).passed()) {
            return held->grants(place);
        }
    }
    return {};
}

std::uint64_t longest_grant_end(const ReadView& state, const contracts::Context& context,
                                const std::string& asset) {
    std::uint64_t end_ms =
        context.time.value + parameter(state, context, contracts::Parameter::kGrantTermMsMax);
    for (const auto& source : contracts::royalty_sources_of(state, asset, {})) {
        if (source.is_input) {
            end_ms = std::min(
                end_ms, contracts::chain_end_ms(contracts::source_chain(state, source.grant)));
        }
    }
    return end_ms;
}

wire::Money minimum_price_of(const std::vector<contracts::RoyaltySource>& sources) {
    wire::Money least;
    for (const auto& source : sources) {
        if (source.terms &&
            contracts::amount_of(source.terms->price_min()) > contracts::amount_of(least)) {
            least = source.terms->price_min();
        }
    }
    return least;
}

void choose_seller(const Simulation& simulation, Way& way) {
    const Question& question = simulation.question;
    way.seller = likeliest_seller(simulation);
    for (const wire::ListingRecord& listing : question.listings) {
        if (listing.seller() != way.seller) {
            continue;
        }
        if (!way.last_listing) {
            way.last_listing = listing;
        }
        if (!way.on_sale && is_live(question, listing)) {
            way.on_sale = check_orderable(question.state, simulation.now(), listing).passed();
            if (way.on_sale || !way.listing) {
                way.listing = listing;
            }
        }
    }
    way.exchanges = simulation.offices([&](const contracts::Context& office) {
        return holds_role(question.state, office, office.sender, wire::EXCHANGE);
    });
}

}  // namespace sanquan::steps
