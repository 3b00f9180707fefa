// Market alerts for supervisors: the report of a period, and the feed that `sanquan watch` follows (docs/reference/alerts.md).
#include <algorithm>
#include <set>

#include "node/gateway/access/alert_access.h"
#include "node/gateway/routes/alert_case_routes.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/routes/year_routes.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/tables/table_answer.h"

namespace sanquan::node {
namespace {

using alerts::Alert;
using alerts::AlertId;

// BOUND: of one request. An alert may cite a thousand trades, so pages are limited in size too.
constexpr std::size_t kAlertsPerPageMax = 1'000;
constexpr std::size_t kCitedBytesPerPageMax = 256U << 10U;
constexpr std::size_t kAlertsReadMax = 50'000;
constexpr double kAlertsPerToken = 1'000;

struct AlertQuery {
    std::set<std::string> supervised;  // empty: all sectors
    bool only_combinations = false;
    bool with_custody = false;
    bool with_deals = false;
    std::optional<alerts::Rule> rule;
    std::optional<std::string> sector;
    std::optional<std::string> party;
    std::optional<std::string> asset;
    std::size_t limit = kAlertsPerPageMax;

    // Programs that do not know the later rules get the pages and cursors that they always got.
    [[nodiscard]] bool is_offered(const Alert& alert) const {
        if (alerts::is_about_deals(alert.rule)) {
            return with_deals;
        }
        return alert.day.empty() ? alert.rule != alerts::Rule::kCombination : with_custody;
    }
    [[nodiscard]] bool may_see(const Alert& alert) const {
        return (is_offered(alert) || rule == alert.rule) &&
               alert.is_for(with_deals, party.has_value()) &&
               (supervised.empty() || supervised.contains(alert.sector)) &&
               (!only_combinations || alert.rule == alerts::Rule::kCombination);
    }
    [[nodiscard]] bool matches(const Alert& alert) const {
        return (!rule || alert.rule == *rule) && (!sector || alert.sector == *sector) &&
               (!asset || alert.concerns(*asset)) && (!party || alert.names(*party));
    }
};

struct AlertPage {
    std::vector<Alert> found;
    AlertId next;  // above the period's last block when nothing is left
    std::size_t read = 0;
};

// SECURITY: an alert reveals other parties' prices, and would warn its suspects.
Result<std::set<std::string>> supervised_sectors(const LedgerService& ledger,
                                                 const Viewer& viewer) {
    auto sectors = authority_sectors(ledger, viewer.organisation);
    if (sectors.empty()) {
        return fail(
            Code::kForbidden,
            "only auditors, the informatisation authority and sector authorities see alerts; "
            "a secrecy authority sees those of rule=combination");
    }
    return sectors;
}

Result<AlertQuery> read_alert_query(const LedgerService& ledger, const Call& call,
                                    const Viewer& viewer) {
    AlertQuery query;
    query.only_combinations =
        call.parameter("rule") == alerts::word_of(alerts::Rule::kCombination) &&
        has_role(ledger.state(), viewer.organisation, wire::SECRECY_AUTHORITY);
    if (!viewer.sees_everything && !query.only_combinations) {
        SANQUAN_TRY_ASSIGN(query.supervised, supervised_sectors(ledger, viewer));
    }
    if (const auto rule = call.parameter("rule")) {
        SANQUAN_TRY_ASSIGN(query.rule, alerts::rule_named(*rule));
    }
    if (const auto limit = call.parameter("limit")) {
        const auto number = parse_height(*limit);
        if (!number || number->value == 0) {
            return fail(Code::kBadRequest, "limit must be a positive number");
        }
        query.limit = std::min<std::size_t>(number->value, kAlertsPerPageMax);
    }
    SANQUAN_TRY_ASSIGN(query.with_custody, read_switch(call, "custody"));
    SANQUAN_TRY_ASSIGN(query.with_deals, read_switch(call, "deals"));
    query.sector = call.parameter("sector");
    query.party = call.parameter("party");
    query.asset = call.parameter("asset");
    return query;
}

Result<AlertId> read_alert_cursor(std::string_view text) {
    const auto id = alerts::parse_alert_id(text);
    return id ? Result<AlertId>(*id) : tl::unexpected(bad_cursor());
}

// SECURITY: a page ends at an alert that it shows or between blocks, so a cursor never names a hidden alert.
// Only alerts that the reader may see count towards the bound, so the others do not move the end either.
Result<AlertPage> load_alert_page(const AlertIndex& index, const Call& call,
                                  const AlertQuery& query, const Period& period, AlertId after) {
    after = std::max(after, AlertId{{period.from}});
    SANQUAN_TRY(index.check_kept(after.place.height));
    AlertPage page{{}, std::max(after, AlertId{{period.to.height.next()}})};
    Height block = after.place.height;
    std::size_t cited_bytes = 0;
    const HiddenWork hidden(call);
    Status passed;
    const bool with_combinations = query.rule == alerts::Rule::kCombination;
    SANQUAN_TRY(index.walk(after, period.to.height, with_combinations, [&](Alert& alert) {
        if (!query.may_see(alert)) {
            passed = hidden.pass_over();
            return passed.has_value();
        }
        if (++page.read > kAlertsReadMax && alert.id.place.height > block) {
            page.next = AlertId{{block.next()}};
            return false;
        }
        block = alert.id.place.height;
        if (!query.matches(alert)) {
            return true;
        }
        if (page.found.size() == query.limit || cited_bytes > kCitedBytesPerPageMax) {
            page.next = page.found.back().id;
            return false;
        }
        cited_bytes += alert.rows.size() + alert.transactions.size() + alert.parties.size();
        page.found.push_back(std::move(alert));
        return true;
    }));
    SANQUAN_TRY(passed);
    return page;
}

Answer alert_answer(const LedgerService& ledger, const Call& call, const Period& period,
                    const AlertPage& page, const std::string& cursor) {
    Answer answer = table_answer(call, *ledger.state().view,
                                 {"alerts", period, {alerts::alert_table(page.found)}, cursor});
    answer.work = static_cast<double>(page.read) / kAlertsPerToken;
    return answer;
}

// The cursor is "HEIGHT_ID", so that all pages come from one height.
Result<Answer> alert_report(const LedgerService& ledger, AlertIndex& index, const Call& call,
                            const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const AlertQuery query, read_alert_query(ledger, call, viewer));
    SANQUAN_TRY_ASSIGN(Period period, period_of(ledger, call));
    AlertId after;
    if (const auto cursor = call.parameter("cursor")) {
        const auto split = cursor->find('_');
        const auto height = parse_height(cursor->substr(0, split));
        if (!height) {
            return tl::unexpected(bad_cursor());
        }
        SANQUAN_TRY_ASSIGN(after, read_alert_cursor(cursor->substr(split + 1)));
        SANQUAN_TRY_ASSIGN(period.to, load_stamp(ledger, *height));
    }
    const Height to = period.to.height;
    SANQUAN_TRY(require_alerts(index, to));
    SANQUAN_TRY_ASSIGN(const AlertPage page, load_alert_page(index, call, query, period, after));
    return alert_answer(ledger, call, period, page,
                        page.next.place.height > to
                            ? ""
                            : std::to_string(to.value) + '_' + alerts::text_of(page.next));
}

// The cursor is an alert's id. Every answer has one, and any node accepts it.
Result<Answer> alert_feed(const LedgerService& ledger, AlertIndex& index, const Call& call,
                          const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const AlertQuery query, read_alert_query(ledger, call, viewer));
    SANQUAN_TRY_ASSIGN(const Period period, period_of(ledger, call));
    AlertId after;
    if (const auto cursor = call.parameter("cursor")) {
        SANQUAN_TRY_ASSIGN(after, read_alert_cursor(*cursor));
    }
    SANQUAN_TRY(require_alerts(index, period.to.height));
    SANQUAN_TRY_ASSIGN(const AlertPage page, load_alert_page(index, call, query, period, after));
    return alert_answer(ledger, call, period, page, alerts::text_of(page.next));
}

}  // namespace

Result<Sheet> load_alert_rules(const RouteContext& context, const Call& call,
                               const Viewer& viewer) {
    AlertIndex& index = context.indexes->alerts();
    SANQUAN_TRY_ASSIGN(const AlertQuery query, read_alert_query(context.ledger, call, viewer));
    SANQUAN_TRY_ASSIGN(const Period period, period_of(context.ledger, call));
    SANQUAN_TRY(require_alerts(index, period.to.height));
    journal::Table rules{"alerts", "交易预警", {{"rule", "规则"}}};
    for (AlertPage page; page.next.place.height <= period.to.height;) {
        SANQUAN_TRY_ASSIGN(page, load_alert_page(index, call, query, period, page.next));
        const journal::Table found = alerts::alert_table(page.found);
        const auto rule = std::ranges::find(found.columns, "rule", &journal::Column::name) -
                          found.columns.begin();
        for (const auto& row : found.rows) {
            rules.rows.emplace_back().push_back(row[static_cast<std::size_t>(rule)]);
        }
    }
    return Sheet{"alerts", period, {std::move(rules)}};
}

void add_alert_routes(Router& router, const RouteContextPtr& context) {
    const auto handler = [&](auto answer) {
        return member_list(
            router, context,
            [context, answer](const Call& call, const Viewer& viewer) {
                return answer(context->ledger, context->indexes->alerts(), call, viewer);
            },
            Reach::kPage);
    };
    router.add(api::kGetAlertsReport, handler(alert_report));
    router.add(api::kListAlerts, handler(alert_feed));
    add_alert_case_routes(router, context);
}

}  // namespace sanquan::node
