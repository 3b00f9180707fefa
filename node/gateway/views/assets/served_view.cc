#include "node/gateway/views/assets/served_view.h"

#include <algorithm>
#include <cstdint>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/assets/series_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

bool offers_file(const StateSnapshot& state, const contracts::BlockContext& block,
                 const wire::ListingRecord& listing, EffectiveStatus& effective) {
    if (listing.status() != wire::LISTED || contracts::find_call_offer(*state.view, listing.id())) {
        return false;
    }
    json::object standing;
    effective.add(state, listing, standing);
    return standing.at("effective_status") == json::value("LISTED") &&
           contracts::decide_listed_file(*state.view, block, listing.terms()) == Code::kOk;
}

// A subscription's last period may be published during the next one, and then has its week.
std::uint64_t late_downloads_ms(const ReadView& view, const contracts::Context& now,
                                const std::string& code) {
    if (!now.has(contracts::Change::kDatesAndWeeks) || !contracts::is_live_data(view, code)) {
        return 0;
    }
    return 2 * (contracts::series_of(view, code)->period_ms() +
                contracts::parameter(view, now, contracts::Parameter::kSubscriptionWeekMs));
}

// A former seller is left out, because it never had the later editions.
bool owes_sold_files(const ReadView& view, const contracts::Context& now, const std::string& seller,
                     const std::string& code,
                     std::span<const Shared<wire::ListingRecord>> listings) {
    const auto grants = contracts::peek<wire::GrantIndexRecord>(view, keys::grants(code));
    const auto sells_files = [&](const auto& listing) {
        return !contracts::find_call_offer(view, listing->id());
    };
    const std::uint64_t since =
        now.time.value - std::min(now.time.value, late_downloads_ms(view, now, code));
    return grants &&
           (std::max(grants->usage_until_ms(), grants->sold_until_ms()) > since ||
            grants->open_deliveries() != 0) &&
           (listings.empty() || std::ranges::any_of(listings, sells_files)) &&
           (contracts::share_of(*contracts::peek_asset(view, code), seller) > 0 ||
            contracts::exists(view, keys::right(code, seller)));
}

// Its server then reports a missing file, so that the dataset no longer counts as obtainable.
bool owes_provided_files(const ReadView& view, const contracts::BlockContext& block,
                         const std::string& seller, const std::string& code) {
    const auto provision =
        contracts::find_provision(view, contracts::question_context(block), code);
    return provision && provision->in_force && provision->provider == seller;
}

// What a new order would be delivered.
void add_offered_content(const ReadView& view, const contracts::Context& now,
                         const wire::ListingRecord& listing, json::object& shown) {
    const std::string& code = listing.terms().asset();
    const wire::PlaceOrder order;
    std::uint32_t number = contracts::place_in_holding(view, now, listing, order).edition();
    Bytes content;
    if (const auto edition = contracts::find_edition(view, code, number)) {
        content = edition->content();
    } else if (contracts::series_of(view, code)->editions() == 0 ||
               !contracts::is_live_data(view, code) || contracts::newest_on_sale(view, code) != 0) {
        content = contracts::peek_asset(view, code)->content();
        number = contracts::edition_with(view, code, content);
    }
    shown["content"] = to_hex(content);
    shown["edition"] = number;
}

}  // namespace

Shared<wire::ListingRecord> referenced_listing(const ReadView& view, const Bytes& reference) {
    wire::ReferenceRecord record;
    return record.ParseFromString(reference)
               ? contracts::peek<wire::ListingRecord>(view, keys::listing(record.subject()))
               : nullptr;
}

json::object served_asset_json(const StateSnapshot& state, const contracts::BlockContext& block,
                               const std::string& seller, const std::string& code,
                               std::span<const Shared<wire::ListingRecord>> listings,
                               EffectiveStatus& effective) {
    const auto open = std::ranges::find_if(listings, [&](const auto& listing) {
        return offers_file(state, block, *listing, effective);
    });
    const bool is_listed = open != listings.end();
    const auto grants = contracts::peek<wire::GrantIndexRecord>(*state.view, keys::grants(code));
    json::object shown{
        {"asset", code},
        {"listed", is_listed},
        {"owed", is_listed ||
                     owes_sold_files(*state.view, contracts::question_context(block), seller, code,
                                     listings) ||
                     owes_provided_files(*state.view, block, seller, code)},
        {"sold", grants && (grants->usage_until_ms() != 0 || grants->sold_until_ms() != 0 ||
                            grants->open_deliveries() != 0)}};
    if (listings.empty()) {
        const Bytes content = contracts::peek_asset(*state.view, code)->content();
        shown["content"] = to_hex(content);
        shown["edition"] = contracts::edition_with(*state.view, code, content);
    } else {
        const wire::ListingRecord& listing = is_listed ? **open : *listings.front();
        shown["listing"] = listing.id();
        add_offered_content(*state.view, contracts::question_context(block), listing, shown);
    }
    add_undeliverable(*state.view, block, code, seller, shown);
    return shown;
}

}  // namespace sanquan::node
