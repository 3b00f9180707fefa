#include "node/gateway/views/market/holding_view.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/listings/plans.h"
#include "contracts/rights/editions/succession.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"
#include "node/index/catalogue_entry.h"
#include "node/index/state_range.h"
#include "node/reports/deals/licence_bar.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of one asset, present and former ones.
constexpr std::size_t kCountedHoldersMax = 5'000;

// A renewal that has yet to begin counts too, because it is paid for.
bool is_running_licence(const contracts::HeldLicence& licence, TimeMs now) {
    return now.value < licence.until_ms && licence.uses_left != 0U;
}

void add_uses_left(const std::optional<std::uint64_t>& uses_left, json::object& shown) {
    if (uses_left) {
        shown["uses_left"] = std::to_string(*uses_left);
    }
}

json::object held_licence_json(const ReadView& view, const contracts::HeldLicence& licence) {
    json::object shown{{"grant", licence.grant},
                       {"order", licence.order},
                       {"listing", licence.listing},
                       {"from_ms", std::to_string(licence.from_ms)},
                       {"until_ms", std::to_string(licence.until_ms)}};
    add_plan(view, licence.listing, shown);
    add_uses_left(licence.uses_left, shown);
    return shown;
}

// One usable licence is enough. Otherwise the newest that has begun gives the reason.
Code holding_bar(const ReadView& view, const contracts::Context& now,
                 const contracts::Holding& holding) {
    Code bar = Code::kOk;
    for (const contracts::HeldLicence& licence : holding.licences) {
        if (is_running_licence(licence, now.time) && licence.from_ms <= now.time.value) {
            bar = reports::licence_bar(view, now, licence.grant);
            if (bar == Code::kOk) {
                break;
            }
        }
    }
    return bar;
}

bool was_given_by(const ReadView& view, const std::string& grant_id, const std::string& seller) {
    const auto grant = contracts::peek<wire::GrantRecord>(view, keys::grant(grant_id));
    if (grant->right() != wire::USAGE) {
        return false;
    }
    if (grant->order().empty()) {
        return grant->grantor() == seller;
    }
    const auto order = contracts::peek<wire::OrderRecord>(view, keys::order(grant->order()));
    return order->seller() == seller || contracts::server_of(view, *order) == seller;
}

}  // namespace

void add_plan(const ReadView& view, const std::string& listing, json::object& shown) {
    if (const auto record = contracts::plan_of(view, listing); record->has_plan()) {
        shown["plan"] = to_json(record->plan());
    }
}

void add_successor(const ReadView& view, const std::string& listing, json::object& shown) {
    if (const std::string successor = contracts::latest_successor(view, listing);
        successor != listing) {
        shown["successor"] = successor;
    }
}

std::optional<json::object> holding_json(const ReadView& view, const contracts::Context& now,
                                         const std::string& asset, const std::string& holder) {
    const contracts::Holding holding = contracts::holding_of(view, now, asset, holder);
    if (holding.licences.empty()) {
        return std::nullopt;
    }
    json::array licences;
    bool is_running = false;
    std::uint64_t downloads_end = 0;
    for (const contracts::HeldLicence& licence : holding.licences) {
        json::object held = held_licence_json(view, licence);
        if (const std::uint64_t end = contracts::late_downloads_end(view, now, licence.order);
            end != 0) {
            held["downloads_until_ms"] = std::to_string(end);
            downloads_end = std::max(downloads_end, end);
        }
        licences.emplace_back(std::move(held));
        is_running = is_running || is_running_licence(licence, now.time);
    }
    const auto latest =
        std::find_if(holding.licences.rbegin(), holding.licences.rend(),
                     [](const contracts::HeldLicence& licence) { return !licence.order.empty(); });
    json::object shown{
        {"asset", asset},
        {"title", to_json(load_entry(view, asset).dataset().title())},
        {"until_ms", std::to_string(holding.until_ms)},
        {"running", is_running},
        {"renews", holding.renews},
        {"listing", holding.listing},
        {"subscription", latest != holding.licences.rend() &&
                             contracts::plan_of(view, latest->listing)->plan().subscription()}};
    if (holding.editions_until_ms != 0) {
        shown["editions_until_ms"] = std::to_string(holding.editions_until_ms);
    }
    if (downloads_end != 0) {
        shown["downloads_until_ms"] = std::to_string(downloads_end);
    }
    if (const Code bar = holding_bar(view, now, holding); bar != Code::kOk) {
        shown["blocked_by"] = text(bar);
    }
    add_uses_left(holding.uses_left, shown);
    shown["licences"] = std::move(licences);
    return shown;
}

std::optional<contracts::HeldLicence> running_licence(const ReadView& view,
                                                      const contracts::Context& now,
                                                      const std::string& asset,
                                                      const std::string& holder,
                                                      const std::string& seller) {
    const auto is_sellers = [&](const std::string& grant) {
        return seller.empty() || was_given_by(view, grant, seller);
    };
    // The ends of licences cost far more to work out than their sellers.
    const auto held = contracts::peek<wire::HolderRecord>(view, keys::right(asset, holder));
    if (!held || std::ranges::none_of(held->grants(), is_sellers)) {
        return std::nullopt;
    }
    std::optional<contracts::HeldLicence> last;
    contracts::Holding holding = contracts::holding_of(view, now, asset, holder);
    for (contracts::HeldLicence& licence : holding.licences) {
        if (is_running_licence(licence, now.time) &&
            (!last || licence.until_ms >= last->until_ms) && is_sellers(licence.grant)) {
            last = std::move(licence);
        }
    }
    return last;
}

std::size_t count_customers(const LedgerService& ledger, const contracts::Context& now,
                            const wire::ListingRecord& listing) {
    const std::string& asset = listing.terms().asset();
    const Bytes prefix = keys::right(asset, "");
    const StateRange range = read_range(ledger, prefix, {}, kCountedHoldersMax);
    return static_cast<std::size_t>(std::ranges::count_if(range.records, [&](const auto& record) {
        return running_licence(*range.state.view, now, asset, record.first.substr(prefix.size()),
                               listing.seller())
            .has_value();
    }));
}

}  // namespace sanquan::node
