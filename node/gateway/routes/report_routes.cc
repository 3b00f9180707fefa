// The reports of docs/reference/reports.md, and what waits for the caller.

#include <set>

#include "contracts/core/records.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/number.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "ledger/state/read_meter.h"
#include "node/gateway/access/reader_rows.h"
#include "node/gateway/access/visible_journal.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/routes/year_routes.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/gateway/views/tables/table_answer.h"
#include "node/gateway/views/tables/task_answer.h"
#include "node/reports/reports.h"
#include "node/reports/subjects/open_orders.h"
#include "node/reports/subjects/selection.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kReportRowsMax = 10'000;
constexpr std::uint64_t kWithinDaysMax = 36'500;
// BOUND: of the search for orders that changed after a report's end. A block counts as one write more.
constexpr std::size_t kLaterWritesMax = 200'000;

Result<std::optional<std::uint64_t>> read_bounded(const Call& call, const std::string& name,
                                                  std::uint64_t most) {
    const auto text = call.parameter(name);
    if (!text) {
        return std::optional<std::uint64_t>();
    }
    const auto number = parse_whole<std::uint64_t>(*text);
    if (!number || *number > most) {
        return fail(Code::kBadRequest,
                    name + " must be a number from 0 to " + std::to_string(most));
    }
    return number;
}

// A mistyped sector or party must not look like a quiet day.
Result<reports::Options> report_options(const Call& call, const ReadView& state) {
    reports::Options options{call.parameter("sector").value_or(""),
                             call.parameter("asset").value_or(""),
                             call.parameter("party").value_or("")};
    if (!options.sector.empty() && !contracts::exists(state, keys::sector(options.sector))) {
        return fail(Code::kNotFound,
                    "sector " + options.sector + "; `sanquan report catalogue` lists the sectors");
    }
    if (!options.party.empty() && !contracts::exists(state, keys::organisation(options.party))) {
        return fail(Code::kNotFound,
                    "organisation " + options.party + "; `sanquan org list` lists them");
    }
    options.currency = call.parameter("currency").value_or("");
    if (call.parameter("currency") && !contracts::exists(state, keys::currency(options.currency))) {
        return fail(Code::kNotFound, "currency " + options.currency);
    }
    SANQUAN_TRY_ASSIGN(options.zone_minutes, zone_of(call));
    SANQUAN_TRY_ASSIGN(options.top, read_bounded(call, "top", kReportRowsMax));
    SANQUAN_TRY_ASSIGN(options.within_days, read_bounded(call, "within", kWithinDaysMax));
    SANQUAN_TRY_ASSIGN(options.is_net, read_switch(call, "net"));
    SANQUAN_TRY_ASSIGN(options.counts_obtainable, read_switch(call, "obtainable"));
    options.by_month = call.parameter("step").has_value();
    if (options.by_month && call.parameter("step") != "month") {
        return fail(Code::kBadRequest, "step must be month, or be left out");
    }
    return options;
}

using Subjects = std::optional<SubjectIndex::Level>;

bool locates_money(Report report) {
    return report == reports::money || report == reports::reconciliation;
}

// The index knows the tasks of the present. Those of an earlier day come from a scan.
Result<Subjects> subjects_for(const RouteContext& context, Report report, bool is_present) {
    if (locates_money(report)) {
        auto ready = context.indexes->subjects().open();
        return ready ? Subjects(*std::move(ready)) : Subjects();
    }
    if (!is_present || (report != reports::due && report != reports::waiting)) {
        return Subjects();
    }
    return context.indexes->subjects().open_if_sound();
}

// The keys of the orders that the blocks after `from` wrote, up to `to`. Nothing if those blocks are too many, or pruned.
std::optional<std::set<Bytes>> orders_changed(const LedgerService& ledger, Height from, Height to) {
    constexpr ByteView kOrders = "order/";
    std::set<Bytes> changed;
    std::size_t read = 0;
    const auto gather = [&](Height height, const StateWrites& writes) {
        for (auto write = writes.lower_bound(kOrders);
             write != writes.end() && write->first.starts_with(kOrders); ++write) {
            changed.insert(write->first);
        }
        read += writes.size() + 1;
        from = height;
        return Result<bool>(from < to && read < kLaterWritesMax);
    };
    // An attempt in vain must not use up what the scan of all orders then needs.
    const UncountedReads bounded_here;
    const bool is_whole =
        from == to || (from < to && ledger.walk_changes(from.next(), gather) && from >= to);
    return is_whole ? std::optional(std::move(changed)) : std::nullopt;
}

Result<journal::Tables> make_tables(const LedgerService& ledger, Report report,
                                    const reports::Source& whole, reports::Options options,
                                    const Subjects& subjects) {
    if (subjects && locates_money(report)) {
        if (auto changed = orders_changed(ledger, whole.context.height, subjects->state.height)) {
            return report(
                reports::subjects::with_open_orders(whole, subjects->read, *std::move(changed)),
                options);
        }
    }
    if (!subjects || subjects->state.height != whole.context.height) {
        return report(whole, options);
    }
    if (report == reports::waiting) {
        options.party = whole.reader.organisation;
    }
    SANQUAN_TRY_ASSIGN(const auto source,
                       reports::subjects::narrow(whole, options, subjects->read));
    return report(source, options);
}

Result<Answer> show_report(const RouteContext& context, const Call& call, const Viewer& viewer,
                           Report report) {
    double work = 0;
    SANQUAN_TRY_ASSIGN(const Sheet sheet, load_report(context, call, viewer, report, work));
    Answer answer = table_answer(call, *context.ledger.state().view, sheet);
    answer.work = work;
    return answer;
}

}  // namespace

Result<Sheet> load_report(const RouteContext& context, const Call& call, const Viewer& viewer,
                          Report report, double& work) {
    const LedgerService& ledger = context.ledger;
    SANQUAN_TRY_ASSIGN(Period period, period_of(ledger, call));
    const bool has_end = call.parameter("at") || call.parameter("to") || call.parameter("day");
    SANQUAN_TRY_ASSIGN(
        const Subjects subjects,
        subjects_for(context, report, !has_end || period.to.height == ledger.state().height));
    const StateSnapshot now = subjects ? subjects->state : ledger.state();
    SANQUAN_TRY_ASSIGN(const auto options, report_options(call, *now.view));
    PastState past{now, [] { return Status(); }};
    if (period.to.height != now.height && has_end) {
        SANQUAN_TRY_ASSIGN(past, ledger.state_at(period.to.height));
    } else if (period.to.height != now.height) {
        // A block has just arrived. Taking it in spares a search through the past.
        SANQUAN_TRY_ASSIGN(period.to, load_stamp(ledger, now.height));
    }

    const ReadCache state(*past.state.view);
    const auto block =
        contracts::block_on(state, ledger.chain(), past.state.height, past.state.time);
    const ReaderRows own(ledger, context.indexes->history(), now, viewer);
    const VisibleJournal rows(own, now, viewer);
    const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
        return scan_records(ledger, context.indexes->history(), past, prefix, visit);
    };
    auto tables = make_tables(ledger, report,
                              {state, scan, contracts::question_context(block), rows, period.from,
                               make_reader(now, viewer), &own},
                              options, subjects);
    if (const Status complete = past.complete(); !complete) {
        tables = tl::unexpected(complete.error());
    }
    if (!tables && tables.error().code == Code::kTooLong) {
        return fail(Code::kTooLong,
                    "this report reads more than one request may; choose a later day, or use "
                    "`sanquan mirror`");
    }
    SANQUAN_TRY_ASSIGN(auto made, std::move(tables));
    work += rows.work();
    return Sheet{call.path.substr(call.path.rfind('/') + 1), period, std::move(made)};
}

void add_report_routes(Router& router, const RouteContextPtr& context) {
    const auto route = [&](const RouteSpec& spec, Report report) {
        const auto show = [context, report](const Call& call, const Viewer& viewer) {
            return show_report(*context, call, viewer, report);
        };
        router.add(spec, member_list(router, context, show, Reach::kWholeState));
    };
    route(api::kGetMarketDay, reports::market_day);
    route(api::kGetMarketTrend, reports::market_trend);
    route(api::kGetUnusualPairs, reports::pairs);
    route(api::kGetCatalogueReport, reports::catalogue);
    route(api::kGetPlatformsReport, reports::platforms);
    route(api::kGetTargetsReport, reports::targets);
    route(api::kGetPlanReport, reports::plan);
    route(api::kGetRequestsReport, reports::requests);
    route(api::kGetDisclosureReport, reports::disclosure);
    route(api::kGetComplaintsReport, reports::complaints_by_seller);
    route(api::kGetScorecard, reports::scorecard);
    route(api::kGetDueReport, reports::due);
    route(api::kGetDescendantsReport, reports::descendants);
    route(api::kGetMoneyReport, reports::money);
    route(api::kGetCustodyReport, reports::custody);
    route(api::kGetReconciliationReport, reports::reconciliation);
    add_year_route(router, context);
    const auto show_waiting = [context](const Call& call, const Viewer& viewer) -> Result<Answer> {
        if (!asks_for_task_page(call)) {
            return show_report(*context, call, viewer, reports::waiting);
        }
        SANQUAN_TRY_ASSIGN(const auto options, report_options(call, *context->ledger.state().view));
        return task_answer(context->ledger, *context->indexes, call, viewer, options);
    };
    router.add(api::kGetWaiting, member_list(router, context, show_waiting, Reach::kInbox));
}

}  // namespace sanquan::node
