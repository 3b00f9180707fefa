#include "node/gateway/views/market/listing_about.h"

#include <algorithm>
#include <string>

#include "contracts/access/access.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/invoices/exemption.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/money/meter_records.h"
#include "contracts/money/vat.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/market_access.h"
#include "node/gateway/views/assets/series_view.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/index/catalogue_entry.h"
#include "node/reports/figures.h"
#include "node/reports/stock_duties.h"

namespace sanquan::node {
namespace {

void add_listing_vat(const ReadView& view, const wire::ListingRecord& listing,
                     boost::json::object& about) {
    auto rate = contracts::vat_before(view, listing.id(), TimeMs{UINT64_MAX});
    const bool is_exempt =
        contracts::is_exempt_before(view, rate ? listing.id() : listing.seller());
    if (!rate) {
        rate = contracts::vat_before(view, listing.seller(), TimeMs{UINT64_MAX});
    }
    if (!rate) {
        return;
    }
    const Amount price = contracts::amount_of(listing.terms().price());
    const Amount vat = contracts::vat_of(price, *rate);
    reports::Total total;
    total.add(price);
    total.add(rate->not_included() ? vat : Amount());
    about["vat"] = boost::json::object{{"rate_basis_points", rate->rate_basis_points()},
                                       {"included", !rate->not_included()},
                                       {"amount", vat.to_string()},
                                       {"total", total.to_string()}};
    if (is_exempt) {
        about["vat"].as_object()["exempt"] = true;
    }
}

}  // namespace

boost::json::object listing_about(const StateSnapshot& state, const Chain& chain,
                                  const wire::ListingRecord& listing, const MaybeViewer& viewer,
                                  TimeMs clock) {
    const ReadView& view = *state.view;
    const auto block = contracts::block_on(view, chain, state.height.next(), state.time);
    const auto plan = contracts::plan_of(view, listing.id());
    const bool sells_calls = static_cast<bool>(contracts::find_call_offer(view, listing.id()));
    const Code download = sells_calls ? Code::kAccessCallsOnly
                                      : contracts::decide_listed_file(view, block, listing.terms());
    const CatalogueEntry entry = load_entry(view, listing.terms().asset());
    const auto seller =
        contracts::load<wire::OrganisationRecord>(view, keys::organisation(listing.seller()))
            .value_or(wire::OrganisationRecord());
    const std::string& code = listing.terms().asset();
    const std::string host =
        sells_calls
            ? ""
            : contracts::host_of(view, contracts::question_context(block), listing.seller(), code);
    boost::json::object about{
        {"title", to_json(entry.dataset().title())},
        {"description", to_json(entry.details().description())},
        {"seller_name", to_json(seller.name())},
        {"media_type", entry.dataset().media_type()},
        {"content", to_hex(entry.asset.content())},
        {"public", is_public_listing(state, listing)},
        {"download", text(download)},
        {"sealed", text(contracts::decide_sealed_offer(view, block, listing))},
        {"sealed_required", contracts::is_sealed_only(view, listing.id())},
        {"deposit", (sells_calls || plan->plan().subscription()) && listing.terms().has_price() &&
                        block.has(contracts::Change::kPrepaymentsStayInEscrow)},
        {"has_service", !host.empty() || contracts::exists(view, keys::service(listing.seller()))}};
    if (!host.empty()) {
        about["host"] = host;
    }
    const auto fee = contracts::least_payment(listing.terms().constraints());
    if (fee && !contracts::amount_of(*fee).is_zero() &&
        block.has(contracts::Change::kFirstDownloadPaysFee) && !sells_calls &&
        !contracts::needs_agreement(listing.terms())) {
        about["first_fee"] = to_json(*fee);
    }
    add_listing_vat(view, listing, about);
    add_plan(view, listing.id(), about);
    add_successor(view, listing.id(), about);
    add_series(view, contracts::block_on(view, chain, block.height, std::max(state.time, clock)),
               code, about);
    // The mark is about the asset's file, which a buyer of calls never downloads.
    const contracts::Context asked = contracts::question_context(block);
    if (const auto mark = contracts::undeliverable_mark(view, asked, listing.seller(), code);
        mark && !sells_calls && reports::sells_edition(view, asked, listing, mark->edition())) {
        about["undeliverable"] = to_json(*mark);
    }
    if (viewer && plan->plan().trial()) {
        about["trial_used"] = contracts::has_had_trial(view, code, viewer->organisation);
    }
    return about;
}

}  // namespace sanquan::node
