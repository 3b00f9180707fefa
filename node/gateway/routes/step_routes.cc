#include "node/gateway/routes/step_routes.h"

#include <boost/json/object.hpp>
#include <memory>
#include <set>
#include <sstream>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/as_seen.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/own_candidates.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/views/assets/series_view.h"
#include "node/gateway/views/assets/steps_view.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/asset_listings.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/reports/agenda.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/seller_choice.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using OfficeIds = std::set<std::string>;

// BOUND: for one page of /v1/steps.
constexpr std::size_t kStepRecordsMax = 2'000;
constexpr std::size_t kWaysMax = 100;
constexpr std::size_t kStepRowsMax = 20'000;
constexpr std::size_t kIntendedPurposesMax = 32;
constexpr double kStepRecordsPerToken = 100;
constexpr double kWaysPerToken = 5;

// The state has no list of a role's holders, so answers name those of the genesis that still hold theirs.
OfficeIds founding_offices(const LedgerService& ledger) {
    OfficeIds offices;
    wire::Genesis genesis;
    if (genesis.ParseFromString(ledger.genesis())) {
        for (const wire::GenesisRole& role : genesis.roles()) {
            if (role.role() != wire::EXCHANGE_MEMBER && role.role() != wire::DATA_USER) {
                offices.insert(role.organisation());
            }
        }
    }
    return offices;
}

Result<steps::Intent> read_intent(const Call& call, const ReadView& state) {
    steps::Intent intent{.seller = call.parameter("seller").value_or(""),
                         .exchange = call.parameter("exchange").value_or(""),
                         .provider = call.parameter("provider").value_or("")};
    for (const std::string& party : {intent.seller, intent.exchange, intent.provider}) {
        if (!party.empty() && !contracts::exists(state, keys::organisation(party))) {
            return fail(Code::kNotFound, "organisation " + party);
        }
    }
    if (const auto price = call.parameter("price")) {
        const auto colon = price->find(':');
        const auto amount = Amount::parse(price->substr(0, colon));
        if (colon == std::string::npos || !amount) {
            return fail(Code::kBadRequest, "price: write minor units and currency, as 50000:CNY");
        }
        intent.price = contracts::make_money(price->substr(colon + 1), *amount);
    }
    const auto term_ms = parse_whole<std::uint64_t>(call.parameter("term_ms").value_or("0"));
    if (!term_ms) {
        return fail(Code::kBadRequest, "term_ms must be a number of milliseconds");
    }
    intent.term_ms = *term_ms;
    intent.sells_calls = call.parameter("calls") == "true";
    std::istringstream purposes(call.parameter("purpose").value_or(""));
    for (std::string purpose; std::getline(purposes, purpose, ',');) {
        intent.purposes.push_back(purpose);
    }
    if (intent.purposes.size() > kIntendedPurposesMax) {
        return fail(Code::kBadRequest, "purpose: name at most 32");
    }
    if (const auto way = call.parameter("way")) {
        intent.way = provision_way(*way);
        if (!intent.way || intent.way == ProvisionWay::kEntrusted) {
            return fail(Code::kBadRequest, "way: write open, application or shared");
        }
    }
    return intent;
}

// Answers the questions of one request from one state.
class StepReader {
  public:
    StepReader(const RouteContext& context, const Call& call, const StateSnapshot& state,
               const MaybeViewer& viewer)
        : state_(state),
          view_(*state.view),
          viewer_(viewer),
          reader_(viewer ? viewer->organisation : ""),
          block_(present_block(state, context.ledger.chain(), call)),
          history_(context.indexes->history()),
          listings_(context.ledger, history_, context.indexes->subjects()),
          has_renewals_(call.parameter("renewals") == "true") {}

    Result<json::object> way(const std::string& code, OfficeIds offices,
                             const steps::Intent& intent) {
        ++ways_;
        if (const auto sector =
                contracts::peek<wire::SectorRecord>(view_, keys::sector(sector_of(code)))) {
            offices.insert(sector->lead());
        }
        offices.insert(reader_);
        offices.erase("");
        steps::Question asked = question(code, offices);
        asked.intent = intent;
        const std::size_t rows_before = listings_.rows_read();
        if (intent.is_sale() || !steps::visible_provision(asked)) {
            SANQUAN_TRY_ASSIGN(asked.listings, listings_.of(state_, code));
        }
        // SECURITY: rows that the reader may not see must not move the end of a page.
        if (asked.insight == steps::Insight::kWhole) {
            visible_rows_ += listings_.rows_read() - rows_before;
        }
        return way_json(asked, steps::find_way(asked));
    }

    // Empty unless the reader owns or operates the asset, and steps are left.
    Result<json::object> sellers_case(const std::string& code, const OfficeIds& offices) {
        const wire::AssetRecord asset = contracts::load_asset(view_, code);
        const auto channel = contracts::peek<wire::ChannelRecord>(view_, keys::channel(code));
        if (contracts::has_ended(asset.status()) ||
            (channel && channel->channel() != wire::CHANNEL_TRADE &&
             !find_provision(view_, contracts::question_context(block_), code)) ||
            (contracts::share_of(asset, reader_) == 0 && !operates(code)) ||
            has_left_platform(code)) {
            return json::object();
        }
        SANQUAN_TRY_ASSIGN(json::object shown, way(code, offices, {}));
        json::array left;
        for (json::value& step : shown["steps"].as_array()) {
            if (step.at("state") != "done") {
                left.push_back(std::move(step));
            }
        }
        shown["steps"] = left;
        return left.empty() ? json::object() : shown;
    }

    Result<json::object> assets_case(const std::string& code) {
        const OfficeIds only_reader{reader_};
        const steps::Question asked = question(code, only_reader);
        std::vector<steps::Step> own = steps::office_steps(asked);
        if (has_renewals_ && viewer_) {
            const contracts::Context now = contracts::question_context(block_);
            const reports::Source source{view_,    {},        now,
                                         history_, Height{1}, make_reader(state_, *viewer_)};
            SANQUAN_TRY_ASSIGN(const auto renewals, reports::due_renewals(source, code));
            for (const wire::Operation& renewal : renewals) {
                steps::add_renewal(asked, renewal, own);
            }
        }
        return office_case(asked, own);
    }

    json::object listings_case(const std::string& id) {
        const auto listing = contracts::load<wire::ListingRecord>(view_, keys::listing(id));
        if (!listing || listing->status() != wire::COMPLIANCE_CHECK) {
            return {};
        }
        const OfficeIds only_reader{reader_};
        steps::Question asked = question(listing->terms().asset(), only_reader);
        asked.intent.sells_calls = contracts::find_call_offer(view_, id) != nullptr;
        json::object shown = office_case(asked, steps::approval_steps(asked, *listing));
        if (!shown.empty()) {
            shown["seller"] = listing->seller();
            shown["listing"] = id;
            shown["listing_record"] = whole_listing_json(*listing);
            json::object& step = shown["steps"].at(0).as_object();
            step["listing_record"] = shown.at("listing_record");
            // Released programs decode the record strictly, so the plan stands beside it.
            add_plan(view_, id, shown);
            add_plan(view_, id, step);
            if (const auto replaced = contracts::load<wire::ListingRecord>(
                    view_, keys::listing(contracts::plan_of(view_, id)->plan().replaces()))) {
                step["replaced_record"] = whole_listing_json(*replaced);
            }
        }
        return shown;
    }

    [[nodiscard]] bool is_spent() const {
        return ways_ >= kWaysMax || visible_rows_ >= kStepRowsMax;
    }
    [[nodiscard]] double work() const { return static_cast<double>(ways_) / kWaysPerToken; }

  private:
    // Calls and sealing have records of their own, and the exchange must see what it approves.
    [[nodiscard]] json::object whole_listing_json(wire::ListingRecord listing) const {
        if (const auto calls = contracts::find_call_offer(view_, listing.id())) {
            *listing.mutable_terms()->mutable_calls() = *calls;
        }
        listing.mutable_terms()->set_sealed_only(contracts::is_sealed_only(view_, listing.id()));
        return to_json(listing);
    }

    // One task of `waiting` stands for all that has lapsed, and a withdrawal leaves none.
    [[nodiscard]] bool has_left_platform(const std::string& code) const {
        const contracts::Context now = contracts::question_context(block_);
        const auto provision = find_provision(view_, now, code);
        if (!provision) {
            return steps::is_taken_from_platform(view_, now, code);
        }
        return provision->way == ProvisionWay::kEntrusted &&
               steps::entrusting_of(view_, now, code, *provision).status ==
                   steps::Entrusting::Status::kLapsed;
    }

    [[nodiscard]] bool operates(const std::string& code) const {
        return viewer_ &&
               steps::operates(view_, contracts::question_context(block_), code, reader_);
    }

    [[nodiscard]] steps::Question question(const std::string& code,
                                           const OfficeIds& offices) const {
        auto insight = operates(code) ? steps::Insight::kOwnGrant : steps::Insight::kPublic;
        if (sees_asset(state_, code, contracts::load_asset(view_, code), viewer_)) {
            insight = steps::Insight::kWhole;
        }
        return {view_, block_, code, offices, reader_, insight};
    }

    json::object office_case(const steps::Question& asked, const std::vector<steps::Step>& own) {
        if (own.empty()) {
            return {};
        }
        ++ways_;
        json::object shown = steps_subject_json(asked);
        shown["steps"] = steps_json(asked, own);
        shown["seen"] = contracts::present_as_seen(view_, block_.chain, asked.asset).hex();
        shown["dataset"] =
            to_json(contracts::load<wire::DatasetRecord>(view_, keys::dataset(asked.asset))
                        .value_or(wire::DatasetRecord())
                        .dataset());
        if (const auto more = contracts::peek<wire::DatasetDetailsRecord>(
                view_, keys::dataset_details(asked.asset))) {
            shown["description"] = to_json(more->details().description());
        }
        add_series(view_, block_, asked.asset, shown);
        return shown;
    }

    const StateSnapshot& state_;
    ReadCache view_;
    MaybeViewer viewer_;
    std::string reader_;
    contracts::BlockContext block_;
    const journal::Journal& history_;
    AssetListings listings_;
    bool has_renewals_;
    std::size_t ways_ = 0;
    std::size_t visible_rows_ = 0;
};

Result<Answer> show_steps(const RouteContext& context, const OfficeIds& offices, const Call& call,
                          const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(readable_asset(state, code, viewer));
    SANQUAN_TRY_ASSIGN(const auto intent, read_intent(call, *state.view));
    StepReader reader(context, call, state, viewer);
    SANQUAN_TRY_ASSIGN(json::object body, reader.way(code, offices, intent));
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = reader.work();
    return answer;
}

Result<steps::ProductIdea> read_product_idea(const Call& call, const StateSnapshot& state) {
    steps::ProductIdea idea;
    idea.sector = call.parameter("sector").value_or("");
    std::istringstream codes(call.parameter("from").value_or(""));
    for (std::string code;
         idea.sources.size() <= limits::kAggregationInputsMax && std::getline(codes, code, ',');) {
        SANQUAN_TRY(load_asset(state, code));
        idea.sector = idea.sector.empty() ? std::string(sector_of(code)) : idea.sector;
        idea.sources.insert(code);
    }
    if (idea.sources.empty() || idea.sources.size() > limits::kAggregationInputsMax) {
        return fail(Code::kBadRequest, "from: name 1 to 16 assets");
    }
    const auto level = call.parameter("level");
    const auto source = call.parameter("source");
    if ((level && !wire::Level_Parse(*level, &idea.level)) ||
        (source && !wire::SourceClass_Parse(*source, &idea.source_class))) {
        return fail(Code::kBadRequest,
                    "level, source: write words such as GENERAL and PUBLIC_DATA");
    }
    return idea;
}

Result<Answer> show_product_preview(const RouteContext& context, OfficeIds offices,
                                    const Call& call, const Viewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const ReadCache view(*state.view);
    SANQUAN_TRY_ASSIGN(const auto idea, read_product_idea(call, state));
    SANQUAN_TRY_ASSIGN(const auto intent, read_intent(call, view));
    for (const std::string& code : idea.sources) {
        if (const auto sector =
                contracts::peek<wire::SectorRecord>(view, keys::sector(sector_of(code)))) {
            offices.insert(sector->lead());
        }
    }
    offices.erase("");
    const steps::Question asked{view,
                                present_block(state, context.ledger.chain(), call),
                                "PRODUCT",
                                offices,
                                viewer.organisation,
                                steps::Insight::kWhole,
                                intent};
    Answer answer = json_answer(stamp_of(state),
                                product_preview_json(asked, steps::preview_product(asked, idea)));
    answer.work = static_cast<double>(idea.sources.size());
    return answer;
}

Result<Answer> show_named_case(const RouteContext& context, const Call& call,
                               const Viewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    StepReader reader(context, call, state, viewer);
    json::object found;
    if (const auto code = call.parameter("asset")) {
        SANQUAN_TRY(load_asset(state, *code));
        SANQUAN_TRY_ASSIGN(found, reader.assets_case(*code));
    } else {
        found = reader.listings_case(call.parameter("listing").value_or(""));
    }
    Page page{stamp_of(state), {}, {}};
    if (!found.empty()) {
        page.items.push_back(std::move(found));
    }
    return page_answer("cases", std::move(page));
}

// An office's queue begins with the listings, whose cursors are listing ids, and goes on with the assets.
constexpr std::string_view kFirstAssetCursor = "0";

Result<Answer> list_cases(const RouteContext& context, const OfficeIds& offices, const Call& call,
                          const Viewer& viewer) {
    const std::string part = call.parameter("part").value_or("office");
    if (part != "office" && part != "seller") {
        return fail(Code::kBadRequest, "part: write office or seller");
    }
    if (const std::string renewals = call.parameter("renewals").value_or("false");
        renewals != "true" && renewals != "false") {
        return fail(Code::kBadRequest, "renewals must be true or false");
    }
    if (call.parameter("asset") || call.parameter("listing")) {
        return part == "office" ? show_named_case(context, call, viewer)
                                : fail(Code::kBadRequest, "asset and listing need part=office");
    }
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    const auto cursor = call.parameter("cursor");
    const bool is_listing_cursor = cursor && given_id('L')(*cursor);
    if (cursor && !is_listing_cursor && *cursor != kFirstAssetCursor &&
        !parse_asset_code(*cursor)) {
        return tl::unexpected(bad_cursor());
    }
    const bool reads_listings =
        part == "office" &&
        (cursor ? is_listing_cursor
                : viewer.sees_everything ||
                      has_role(context.ledger.state(), viewer.organisation, wire::EXCHANGE));
    Candidates candidates(context.indexes->subjects());
    if (part == "seller") {
        keep_sellers_assets(candidates, viewer.organisation);
    } else if (reads_listings) {
        candidates.filter("listing/", Facet::kStatus, std::to_string(wire::COMPLIANCE_CHECK));
    } else {
        SANQUAN_TRY(keep_office_cases(candidates, context.ledger, call, viewer.organisation));
    }
    ReadableRecords records(context.ledger, call, reads_listings ? "listing/" : "asset/",
                            is_public_record, &candidates);
    StepReader reader(context, call, records.state(), viewer);
    Page page{stamp_of(records.state()), {}, {}};
    while (page.items.size() < limit && page.scanned < kStepRecordsMax && !reader.is_spent()) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            page.next_cursor = reads_listings ? kFirstAssetCursor : "";
            break;
        }
        json::object found;
        if (part == "seller") {
            SANQUAN_TRY_ASSIGN(found, reader.sellers_case(record->rest, offices));
        } else if (reads_listings) {
            found = reader.listings_case(record->rest);
        } else {
            SANQUAN_TRY_ASSIGN(found, reader.assets_case(record->rest));
        }
        if (!found.empty()) {
            page.items.push_back(std::move(found));
        }
        page.next_cursor = record->rest;
        ++page.scanned;
    }
    const double scanning = static_cast<double>(page.scanned) / kStepRecordsPerToken;
    Answer answer = page_answer("cases", std::move(page));
    answer.work = scanning + reader.work();
    return answer;
}

}  // namespace

void add_step_routes(Router& router, const RouteContextPtr& context) {
    const auto offices = std::make_shared<const OfficeIds>(founding_offices(context->ledger));
    router.add(api::kGetSteps,
               public_list(router, context,
                           [context, offices](const Call& call, const MaybeViewer& viewer) {
                               return show_steps(*context, *offices, call, viewer);
                           }));
    router.add(
        api::kPreviewProduct,
        member_list(router, context, [context, offices](const Call& call, const Viewer& viewer) {
            return show_product_preview(*context, *offices, call, viewer);
        }));
    router.add(
        api::kListCases,
        member_list(router, context, [context, offices](const Call& call, const Viewer& viewer) {
            return list_cases(*context, *offices, call, viewer);
        }));
}

}  // namespace sanquan::node
