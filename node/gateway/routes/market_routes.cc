// Listings, orders and deposits.
#include <algorithm>
#include <boost/json/object.hpp>

#include "contracts/access/access.h"
#include "contracts/core/rules.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/host_access.h"
#include "node/gateway/access/market_access.h"
#include "node/gateway/access/own_candidates.h"
#include "node/gateway/access/statement_access.h"
#include "node/gateway/catalogue/search_page.h"
#include "node/gateway/catalogue/shop_page.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/assets/inspection_view.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/gateway/views/market/listing_about.h"
#include "node/gateway/views/market/open_end.h"
#include "node/gateway/views/market/order_view.h"
#include "node/gateway/views/market/own_purchase.h"
#include "node/reports/public_listing.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using Shown = std::optional<json::value>;

// BOUND: with more hits than these, a page fills sooner by reading the listings in their order.
constexpr std::size_t kHitsLookedUpMax = 1'000;

// A party of the record, an owner or the authority of its asset, or one who sees everything.
template <typename Record>
bool sees(const StateSnapshot& state, const Record& record, const std::string& asset,
          const MaybeViewer& viewer) {
    return viewer && (viewer->sees_everything || names(record, viewer->organisation) ||
                      sees_any_asset(state, {asset}, viewer));
}

// Whoever may list an asset sees what it is offered for, unless the seller has said no to visitors.
bool may_read_trade(const RouteContext& /*context*/, const StateSnapshot& state,
                    const wire::ListingRecord& listing, const MaybeViewer& viewer) {
    if (viewer) {
        return true;
    }
    const reports::Publicity publicity = reports::publicity_of(*state.view, state.time, listing);
    const bool is_withheld =
        publicity.is_withheld && reports::has_public_listings(*state.view, state.height.next());
    return publicity.is_asset_public && !is_withheld;
}

bool may_read_trade(const RouteContext& context, const StateSnapshot& state,
                    const wire::OrderRecord& order, const MaybeViewer& viewer) {
    if (viewer && viewer->only_delivers) {
        return order.seller() == viewer->organisation ||
               contracts::server_of(*state.view, order) == viewer->organisation ||
               is_host_of(state, context.ledger.chain(), order, *viewer);
    }
    return hears_dispute(state, order, viewer) || sees(state, order, order.asset(), viewer);
}

// Not every reader of a listing sees how the revenue is split.
// SECURITY: `now` decides that, so that a past `state` does not bring back a lost right.
json::value show(const StateSnapshot& now, const StateSnapshot& state,
                 const wire::ListingRecord& listing, const MaybeViewer& viewer,
                 EffectiveStatus& effective) {
    const std::string& code = listing.terms().asset();
    json::object shown = to_json(listing);
    effective.add(state, listing, shown);
    if (listing.has_terms()) {
        json::object& terms = shown["terms"].as_object();
        terms.erase("acceptance_ms_max");  // always 0 in the record, which stores it elsewhere
        if (!sees(now, listing, code, viewer)) {
            terms["split"] = json::array();
            shown["split_hidden"] = true;
        }
    }
    return shown;
}

json::value show(const StateSnapshot& /*now*/, const StateSnapshot& /*state*/,
                 const wire::OrderRecord& order, const MaybeViewer& /*viewer*/,
                 EffectiveStatus& /*effective*/) {
    return to_json(order);
}

// One page as {name: [...]} of the records under `prefix` that have ?status=, that `fits` takes, and that the viewer may
// see. `finish` may add to a shown record, or leave it out.
template <typename Record, typename Fits, typename Finish>
Result<Answer> list_records(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer, const std::string& name,
                            const std::string& prefix, char serial_of, Candidates& candidates,
                            const Fits& fits, const Finish& finish) {
    SANQUAN_TRY_ASSIGN(const auto status, read_status<decltype(Record().status())>(call));
    if (status && call.parameter("status") != "SETTLED") {
        candidates.filter(prefix, Facet::kStatus, std::to_string(*status));
    }
    const auto now = call.parameter("at") ? std::optional(context.ledger.state()) : std::nullopt;
    EffectiveStatus effective(context.ledger.chain(), viewer);
    SANQUAN_TRY_ASSIGN(
        auto page,
        read_page(
            context.ledger, call, prefix, given_id(serial_of),
            [&](const StateSnapshot& state, const std::string&, const Bytes& value) {
                const auto record = decode<Record>(value, limits::kStateValueBytesMax);
                return record && may_read_trade(context, state, *record, viewer);
            },
            [&](const StateSnapshot& state, const std::string&,
                const Bytes& value) -> Result<Shown> {
                SANQUAN_TRY_ASSIGN(auto record, decode<Record>(value, limits::kStateValueBytesMax));
                // SECURITY: opening an asset does not open the time in which it was closed.
                if ((status && record.status() != *status) || !fits(record) ||
                    (now && !may_read_trade(context, state, record, viewer))) {
                    return Shown();
                }
                return finish(state, record,
                              show(now ? *now : state, state, record, viewer, effective));
            },
            &candidates));
    Answer answer = page_answer(name, std::move(page));
    answer.work += effective.work();
    return answer;
}

Result<Answer> list_listings(const RouteContext& context, const Call& call,
                             const MaybeViewer& viewer) {
    const auto sector = call.parameter("sector");
    const auto asset = call.parameter("asset");
    const bool has_words = call.parameter("q").has_value();
    SANQUAN_TRY_ASSIGN(const bool only_open, read_switch(call, "open"));
    SANQUAN_TRY_ASSIGN(const bool has_details, read_switch(call, "details"));
    if (call.parameter("at") && (has_words || only_open || has_details)) {
        return fail(Code::kBadRequest, "q, open and details ask about the present; leave out at");
    }
    SearchResult found;
    if (has_words) {
        SANQUAN_TRY_ASSIGN(found, find_all_assets(context.indexes->search(), call, viewer));
    }
    Candidates candidates(context.indexes->subjects());
    candidates.filter("listing/", Facet::kAsset, asset);
    candidates.filter("listing/", Facet::kSector, sector);
    if (only_open) {
        candidates.filter("listing/", Facet::kStatus, std::to_string(wire::LISTED));
    }
    if (has_words && found.codes.size() <= kHitsLookedUpMax) {
        std::vector<IdList> of_hits;
        of_hits.reserve(found.codes.size());
        for (const std::string& code : found.codes) {
            of_hits.push_back(candidates.filed("listing/", Facet::kAsset, code));
        }
        candidates.keep(std::move(of_hits));
    }
    const auto fits = [&](const wire::ListingRecord& listing) {
        return (!sector || listing.sector() == *sector) &&
               (!asset || listing.terms().asset() == *asset) &&
               (!only_open || listing.status() == wire::LISTED) &&
               (!has_words || std::ranges::binary_search(found.codes, listing.terms().asset()));
    };
    const auto finish = [&](const StateSnapshot& state, const wire::ListingRecord& listing,
                            json::value shown) {
        if (only_open && shown.at("effective_status") != json::value("LISTED")) {
            return Shown();
        }
        if (has_words || has_details) {
            shown.as_object()["about"] =
                listing_about(state, context.ledger.chain(), listing, viewer, call.received);
        }
        return Shown(std::move(shown));
    };
    SANQUAN_TRY_ASSIGN(Answer answer, list_records<wire::ListingRecord>(context, call, viewer,
                                                                        "listings", "listing/", 'L',
                                                                        candidates, fits, finish));
    answer.work += found.work;
    return answer;
}

// An idle ledger's newest block is old, and a deposit must ripen on time all the same.
contracts::Context next_block(const StateSnapshot& state, const RouteContext& context,
                              const Call& call) {
    contracts::Context now = contracts::question_context(
        contracts::block_on(*state.view, context.ledger.chain(), state.height.next(), state.time));
    if (now.has(contracts::Change::kPrepaymentsStayInEscrow)) {
        now.time = std::max(now.time, call.received);
    }
    return now;
}

Result<Answer> list_orders(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const auto asset = call.parameter("asset");
    const auto delivered = call.parameter("delivered");
    SANQUAN_TRY_ASSIGN(const bool has_details, read_switch(call, "details"));
    Candidates candidates(context.indexes->subjects());
    candidates.filter("order/", Facet::kContent, delivered);
    SANQUAN_TRY(keep_own_trades(candidates, context.ledger, "order/", viewer, asset));
    return list_records<wire::OrderRecord>(
        context, call, viewer, "orders", "order/", 'O', candidates,
        [&](const auto& order) {
            return (!asset || order.asset() == *asset) &&
                   (!delivered || to_hex(order.delivered()) == *delivered);
        },
        [&](const StateSnapshot& state, const wire::OrderRecord& order, json::value shown) {
            if (has_details) {
                add_order_details(*state.view, next_block(state, context, call), order,
                                  shown.as_object());
            }
            return Shown(std::move(shown));
        });
}

// Deposits that still hold money are found through their escrows, so closed ones cost nothing.
Result<Answer> list_deposits(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const auto asset = call.parameter("asset");
    SANQUAN_TRY_ASSIGN(const bool only_ripe, read_switch(call, "ripe"));
    const auto is_readable = [&](const StateSnapshot& state, const std::string& id, const Bytes&) {
        return contracts::find_deposit(*state.view, id) &&
               may_read_trade(context, state, *contracts::peek_order(*state.view, id).record,
                              viewer);
    };
    const auto show_one = [&](const StateSnapshot& state, const std::string& id,
                              const Bytes&) -> Result<Shown> {
        const auto order = contracts::peek_order(*state.view, id).record;
        if (asset && order->asset() != *asset) {
            return Shown();
        }
        json::object shown = deposit_json(*state.view, next_block(state, context, call), *order);
        const bool can_settle = shown.at("ripe").as_bool() || shown.at("due").at("amount") != "0";
        return only_ripe && !can_settle ? Shown() : Shown(std::move(shown));
    };
    Candidates candidates(context.indexes->subjects());
    candidates.keep({candidates.filed("deposit/", Facet::kOpen)});
    SANQUAN_TRY(keep_own_trades(candidates, context.ledger, "order/", viewer, asset));
    SANQUAN_TRY_ASSIGN(auto page, read_page(context.ledger, call, "escrow/", given_id('O'),
                                            is_readable, show_one, &candidates));
    return page_answer("deposits", std::move(page));
}

// The leading group stands in for a silent exchange, and its upgrade to rules version 2 starts these deadlines.
// SECURITY: it learns neither parties nor prices here.
Result<Answer> list_complaints(const RouteContext& context, const Call& call,
                               const Viewer& viewer) {
    const auto governs = [&](const StateSnapshot& state) {
        return has_role(state, viewer.organisation, wire::LEADING_GROUP) ||
               has_role(state, viewer.organisation, wire::OFFICE);
    };
    Candidates candidates(context.indexes->subjects());
    candidates.keep(disputed_orders(candidates));
    if (candidates.narrows() && !governs(*candidates.state())) {
        SANQUAN_TRY(keep_own_trades(candidates, context.ledger, "order/", viewer));
    }
    const auto is_readable = [&](const StateSnapshot& state, const std::string&,
                                 const Bytes& value) {
        const auto order = decode<wire::OrderRecord>(value, limits::kStateValueBytesMax);
        if (!order) {
            return false;
        }
        return governs(state) || may_read_trade(context, state, *order, viewer);
    };
    const auto show_one = [&](const StateSnapshot& state, const std::string&,
                              const Bytes& value) -> Result<Shown> {
        SANQUAN_TRY_ASSIGN(const auto order,
                           decode<wire::OrderRecord>(value, limits::kStateValueBytesMax));
        if (!contracts::is_disputed(*state.view, order)) {
            return Shown();
        }
        json::object shown;
        shown["order"] = order.id();
        add_end("decision_deadline_ms",
                decision_deadline(*state.view, next_block(state, context, call), order), shown);
        return Shown(std::move(shown));
    };
    SANQUAN_TRY_ASSIGN(auto page, read_page(context.ledger, call, "order/", given_id('O'),
                                            is_readable, show_one, &candidates));
    return page_answer("complaints", std::move(page));
}

// `closed` is said to those who may not see the record.
template <typename Record>
Result<Record> load_readable_trade(const RouteContext& context, const StateSnapshot& state,
                                   const Bytes& key, const MaybeViewer& viewer,
                                   const Error& closed) {
    const auto bytes = state.view->get(key);
    if (!bytes) {
        return fail(Code::kNotFound, key);
    }
    SANQUAN_TRY_ASSIGN(auto record, decode<Record>(*bytes, limits::kStateValueBytesMax));
    if (!may_read_trade(context, state, record, viewer)) {
        return tl::unexpected(closed);
    }
    return record;
}

// A visitor cannot ask /v1/access.
bool has_public_sample(const ReadView& view, const contracts::Context& now,
                       const wire::ListingRecord& listing) {
    contracts::AccessQuestion question;
    question.asker = listing.seller();
    question.asset = listing.terms().asset();
    question.is_sample = true;
    return contracts::decide_access(view, now.block(), question).code == Code::kOk;
}

Result<Answer> show_listing(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const Error closed{Code::kAuthenticationRequired, "the asset of this listing is not open"};
    SANQUAN_TRY_ASSIGN(const auto listing,
                       load_readable_trade<wire::ListingRecord>(
                           context, state, keys::listing(call.value("id")), viewer, closed));
    EffectiveStatus effective(context.ledger.chain(), viewer);
    json::object body;
    body["listing"] = show(state, state, listing, viewer, effective);
    body["about"] = listing_about(state, context.ledger.chain(), listing, viewer, call.received);
    add_inspections(state, listing.terms().asset(), {}, viewer, body["about"].as_object());
    const contracts::Context now = next_block(state, context, call);
    if (has_public_sample(*state.view, now, listing)) {
        body["about"].as_object()["has_sample"] = true;
    }
    if (viewer && viewer->organisation == listing.seller()) {
        body["about"].as_object()["customers"] = count_customers(context.ledger, now, listing);
    }
    if (now.has(contracts::Change::kPeriodsKept) && listing.terms().has_price()) {
        body["acceptance_ms_min"] =
            std::to_string(parameter(*state.view, now, contracts::Parameter::kAcceptanceMsMin));
    }
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_order(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const Error closed{Code::kForbidden,
                       "only its parties, their authority and auditors may read an order"};
    SANQUAN_TRY_ASSIGN(const auto order,
                       load_readable_trade<wire::OrderRecord>(
                           context, state, keys::order(call.value("id")), viewer, closed));
    return json_answer(
        stamp_of(state),
        order_answer(*state.view, asked_by(next_block(state, context, call), viewer), order));
}

}  // namespace

void add_market_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListOffers,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return shop_page(context->ledger, *context->indexes, call, viewer);
               }));
    router.add(api::kListListings,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return list_listings(*context, call, viewer);
               }));
    router.add(api::kGetListing,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return show_listing(*context, call, viewer);
               }));
    router.add(api::kGetOwnPurchase,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return show_own_purchase(context->ledger, context->indexes->subjects(), call,
                                            viewer.organisation);
               }));
    router.add(api::kListOrders,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_orders(*context, call, viewer);
               }));
    router.add(api::kListComplaints,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_complaints(*context, call, viewer);
               }));
    router.add(api::kListDeposits,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_deposits(*context, call, viewer);
               }));
    router.add(api::kGetOrder,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_order(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
