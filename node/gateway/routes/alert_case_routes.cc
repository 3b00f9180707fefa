#include "node/gateway/routes/alert_case_routes.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "node/gateway/access/alert_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/tables/journal_page.h"
#include "node/gateway/views/tables/table_answer.h"
#include "node/reports/alerts/cases.h"
#include "node/reports/figures.h"

namespace sanquan::node {
namespace {

journal::Cell counted_rule_cell(alerts::Rule rule) {
    constexpr std::array kChineseNames{
#define SANQUAN_ALERT_RULE(Name, word, zh, sentence, sentence_zh) zh,
#include "node/reports/alerts/rules.def"
#undef SANQUAN_ALERT_RULE
    };
    return {std::string(word_of(rule)), kChineseNames.at(static_cast<std::size_t>(rule))};
}

// BOUND: of one request. Only alerts that the reader may see count, so the others move neither a count nor a cursor.
constexpr std::size_t kCasesExaminedMax = 50'000;
constexpr std::size_t kCaseBytesPerPageMax = 256U << 10U;
constexpr double kCasesPerToken = 500;

alerts::CaseBook open_case_book(const StateSnapshot& now) {
    return {*now.view, now.height.next(), now.time,
            [&now](const std::string& organisation, wire::Role role, const std::string& sector) {
                return has_role(now, organisation, role, sector);
            }};
}

// SECURITY: an alert reveals other parties' prices, and would warn its suspects.
Status require_case_reader(const LedgerService& ledger, const Viewer& viewer) {
    const StateSnapshot now = ledger.state();
    if (viewer.sees_everything || has_role(now, viewer.organisation, wire::SECRECY_AUTHORITY) ||
        has_role(now, viewer.organisation, wire::CYBER_SECURITY_AUTHORITY) ||
        !authority_sectors(ledger, viewer.organisation).empty()) {
        return {};
    }
    return fail(Code::kForbidden, "only auditors and authorities see alerts");
}

struct CaseQuery {
    std::optional<alerts::Rule> rule;
    std::optional<alerts::CaseStatus> status;
    std::optional<std::string> currency;
    std::optional<std::string> sector;
    std::optional<std::string> party;
    std::optional<std::string> asset;
    std::optional<alerts::AlertId> cursor;
    bool only_held = false;
    bool with_deals = false;
    bool with_counts = true;
    std::size_t limit = 0;

    // Programs that do not know the later rules get the counts that they always got.
    [[nodiscard]] bool asks_for(alerts::Rule one) const {
        const bool is_later = alerts::is_about_deals(one) || one == alerts::Rule::kOpened;
        return !is_later || with_deals || only_held || rule == one;
    }
};

Result<CaseQuery> read_case_query(const Call& call) {
    CaseQuery query;
    if (const auto rule = call.parameter("rule")) {
        SANQUAN_TRY_ASSIGN(query.rule, alerts::rule_named(*rule));
    }
    if (const auto status = call.parameter("status")) {
        SANQUAN_TRY_ASSIGN(query.status, alerts::status_named(*status));
    }
    if (const auto cursor = call.parameter("cursor")) {
        query.cursor = alerts::parse_alert_id(*cursor);
        if (!query.cursor) {
            return tl::unexpected(bad_cursor());
        }
    }
    if (call.parameter("handed").value_or("me") != "me") {
        return fail(Code::kBadRequest, "handed must be me, or absent");
    }
    query.only_held = call.parameter("handed").has_value();
    SANQUAN_TRY_ASSIGN(query.with_deals, read_switch(call, "deals"));
    if (call.parameter("counts")) {
        SANQUAN_TRY_ASSIGN(query.with_counts, read_switch(call, "counts"));
    }
    // The pages of a CSV file join into one table.
    query.with_counts = query.with_counts && !query.cursor && !is_csv(call);
    query.currency = call.parameter("currency");
    query.sector = call.parameter("sector");
    query.party = call.parameter("party");
    query.asset = call.parameter("asset");
    SANQUAN_TRY_ASSIGN(query.limit, read_limit(call));
    return query;
}

// Takes the alerts that the reader may see, newest first. A page with counts goes on counting after it is full.
class CasePage {
  public:
    CasePage(const alerts::CaseBook& book, const CaseQuery& query, const Viewer& viewer)
        : book_(book), query_(query), viewer_(viewer) {}

    // Returns whether to go on.
    bool take(const alerts::Alert& alert) {
        const bool is_offered = alert.is_for(query_.with_deals, query_.party.has_value());
        if (!query_.asks_for(alert.rule) ||
            !(is_offered || query_.with_deals || query_.only_held)) {
            return true;
        }
        if (++examined_ > kCasesExaminedMax) {
            has_more_ = true;
            return false;
        }
        if (!is_full()) {
            last_ = alert.id;
        }
        // A routine round trip stays in the list once a supervisor has acted on it.
        if ((!query_.sector || alert.sector == *query_.sector) &&
            (!query_.asset || alert.concerns(*query_.asset)) &&
            (!query_.party || alert.names(*query_.party)) &&
            (is_offered || !book_.case_of(alert).steps.empty())) {
            count_and_keep(alert);
        }
        return !has_more_ || query_.with_counts;
    }

    [[nodiscard]] Sheet sheet(const Period& period) const {
        Sheet made{"alert-cases",
                   period,
                   {alerts::case_table(cases_)},
                   has_more_ ? alerts::text_of(last_) : ""};
        if (query_.with_counts) {
            add_counts(made.tables);
        }
        return made;
    }
    [[nodiscard]] double work() const { return static_cast<double>(examined_) / kCasesPerToken; }

  private:
    [[nodiscard]] bool is_full() const {
        return cases_.size() == query_.limit || bytes_ > kCaseBytesPerPageMax;
    }

    void count_and_keep(const alerts::Alert& alert) {
        ++currencies_[alert.currency];
        if (query_.currency && !alert.currency.empty() && alert.currency != *query_.currency) {
            return;
        }
        alerts::Case found = book_.case_of(alert);
        if (query_.only_held && std::ranges::count(found.holders(), viewer_.organisation) == 0) {
            return;
        }
        const alerts::CaseStatus status = found.status();
        ++counts_[{alert.rule, status}];
        if (query_.rule.value_or(alert.rule) != alert.rule ||
            query_.status.value_or(status) != status) {
            return;
        }
        if (is_full()) {
            has_more_ = true;
            return;
        }
        bytes_ += alert.rows.size() + alert.transactions.size() + alert.parties.size();
        cases_.push_back(std::move(found));
    }

    void add_counts(journal::Tables& tables) const {
        const journal::Column number{"alerts", "预警数", journal::Type::kNumber};
        journal::Table counts{"counts", "分类统计", {{"rule", "规则"}, {"status", "状态"}, number}};
        for (const auto& [key, count] : counts_) {
            counts.rows.push_back({counted_rule_cell(key.first), status_cell(key.second), count});
        }
        journal::Table currencies{"currencies", "分币种统计", {{"currency", "币种"}, number}};
        for (const auto& [currency, count] : currencies_) {
            currencies.rows.push_back({currency, count});
        }
        tables.insert(tables.end(), {counts, currencies});
        if (examined_ > kCasesExaminedMax) {
            journal::Table& scope = tables.emplace_back(reports::scope_note());
            scope.rows = {{journal::Cell("The counts cover only the newest 50,000 alerts.",
                                         "仅统计最近 50,000 条预警。")}};
        }
    }

    const alerts::CaseBook& book_;
    const CaseQuery& query_;
    const Viewer& viewer_;
    std::vector<alerts::Case> cases_;
    std::map<std::pair<alerts::Rule, alerts::CaseStatus>, std::uint64_t> counts_;
    std::map<std::string, std::uint64_t> currencies_;
    alerts::AlertId last_;  // the next page starts below it
    std::size_t examined_ = 0;
    std::size_t bytes_ = 0;
    bool has_more_ = false;
};

Result<std::optional<alerts::Alert>> find_alert(const RouteContext& context,
                                                const alerts::CaseBook& book, alerts::AlertId id) {
    if (is_opened(id)) {
        return book.find_opened(id, context.indexes->history());
    }
    AlertIndex& index = context.indexes->alerts();
    SANQUAN_TRY(require_alerts(index, id.place.height));
    SANQUAN_TRY(index.check_kept(id.place.height));
    std::optional<alerts::Alert> found;
    const alerts::AlertId above{id.place, static_cast<std::uint16_t>(id.number + 1)};
    SANQUAN_TRY(index.walk_back(above, [&](alerts::Alert& alert) {
        if (alert.id == id) {
            found = std::move(alert);
        }
        return false;
    }));
    return found;
}

// Visits the cases of `ids`, which are newest first, and with `with_alerts` all alerts between them.
Status walk_cases(const RouteContext& context, const alerts::CaseBook& book,
                  const std::vector<alerts::AlertId>& ids, alerts::AlertId before, bool with_alerts,
                  const std::function<bool(alerts::Alert&)>& visit) {
    auto next = std::ranges::upper_bound(ids, before, std::greater<>());
    bool goes_on = true;
    const auto visit_above = [&](alerts::AlertId floor) -> Status {
        for (; goes_on && next != ids.end() && *next > floor; ++next) {
            SANQUAN_TRY_ASSIGN(auto alert, find_alert(context, book, *next));
            goes_on = !alert || visit(*alert);
        }
        return {};
    };
    Status status;
    if (with_alerts) {
        SANQUAN_TRY(context.indexes->alerts().walk_back(before, [&](alerts::Alert& alert) {
            status = visit_above(alert.id);
            goes_on = goes_on && status.has_value() && visit(alert);
            return goes_on;
        }));
    }
    return status ? visit_above({}) : status;
}

Result<Answer> list_alert_cases(const RouteContext& context, const Call& call,
                                const Viewer& viewer) {
    SANQUAN_TRY(require_case_reader(context.ledger, viewer));
    SANQUAN_TRY_ASSIGN(const CaseQuery query, read_case_query(call));
    SANQUAN_TRY_ASSIGN(const Period period, period_of(context.ledger, call));
    const StateSnapshot now = context.ledger.state();
    const alerts::CaseBook book = open_case_book(now);
    const std::string& reader = viewer.organisation;
    std::vector<alerts::AlertId> referred;
    if (query.only_held || !viewer.sees_everything) {
        SANQUAN_TRY_ASSIGN(referred,
                           book.referred_to(reader, context.indexes->history(), period.from));
    }

    CasePage page(book, query, viewer);
    const HiddenWork hidden(call);
    Status passed;
    const auto visit = [&](alerts::Alert& alert) {
        if (alert.id.place.height < period.from) {
            return false;
        }
        if (viewer.sees_everything || book.supervises(reader, alert) ||
            (std::ranges::binary_search(referred, alert.id, std::greater<>()) &&
             book.has_received(reader, book.case_of(alert)))) {
            return page.take(alert);
        }
        passed = hidden.pass_over();
        return passed.has_value();
    };
    AlertIndex& index = context.indexes->alerts();
    const alerts::AlertId end{{period.to.height.next()}};
    const alerts::AlertId before = std::min(query.cursor.value_or(end), end);
    // An inbox asks only for its referrals. Unless it has some, the node need not look for alerts at all.
    std::vector<alerts::AlertId> ids = referred;
    if (!query.only_held) {
        SANQUAN_TRY(require_alerts(index, period.to.height));
        SANQUAN_TRY(index.check_kept(period.from));
        std::erase_if(ids, [](const alerts::AlertId& id) { return !is_opened(id); });
        if (viewer.sees_everything && query.asks_for(alerts::Rule::kOpened)) {
            SANQUAN_TRY_ASSIGN(ids, book.opened(context.indexes->history(), period.from));
        }
    }
    SANQUAN_TRY(walk_cases(context, book, ids, before, !query.only_held, visit));
    SANQUAN_TRY(passed);
    Answer answer = table_answer(call, *now.view, page.sheet(period));
    answer.work = page.work();
    return answer;
}

Result<Answer> show_alert_case(const RouteContext& context, const Call& call,
                               const Viewer& viewer) {
    SANQUAN_TRY(require_case_reader(context.ledger, viewer));
    SANQUAN_TRY_ASSIGN(const Period period, period_of(context.ledger, call));
    SANQUAN_TRY_ASSIGN(const bool with_deals, read_switch(call, "deals"));
    const auto unknown = [] {
        return fail(Code::kNotFound, "no alert that you may see has this id");
    };
    const auto id = alerts::parse_alert_id(call.value("id"));
    if (!id || id->place.height > period.to.height) {
        return unknown();
    }
    const StateSnapshot now = context.ledger.state();
    const alerts::CaseBook book = open_case_book(now);
    SANQUAN_TRY_ASSIGN(const auto alert, find_alert(context, book, *id));
    if (!alert) {
        return unknown();
    }
    const alerts::Case found = book.case_of(*alert);
    const std::string& reader = viewer.organisation;
    if (!book.supervises(reader, *alert) && !book.has_received(reader, found)) {
        return unknown();
    }
    SANQUAN_TRY_ASSIGN(const auto trades, alerts::cited_trades(*alert, context.indexes->history()));
    journal::Table powers{"powers", "可办事项", {{"close", "结案"}, {"hand_over", "移交"}}};
    powers.rows.push_back({reports::yes_or_no(book.may_close(reader, found)),
                           reports::yes_or_no(book.may_hand_over(reader, *alert))});
    journal::Tables tables{alerts::case_table({found}), alerts::step_table(found.steps), trades,
                           powers};
    SANQUAN_TRY_ASSIGN(const auto opening, book.opening_of(*id, context.indexes->history()));
    if (opening) {
        journal::Table& table = tables.emplace_back(alerts::step_table({*opening}));
        table.name = "opening";
        table.zh = "立案";
    }
    // Whoever opened a case chose its rows for the receiver. A rule did not, and a combination shows no prices.
    const bool is_whole = viewer.sees_everything || opening.has_value();
    if (book.has_openings() && (is_whole || alert->rule != alerts::Rule::kCombination)) {
        SANQUAN_TRY_ASSIGN(const auto cited,
                           alerts::cited_tables(*alert, context.indexes->history(), is_whole));
        tables.insert(tables.end(), cited.begin(), cited.end());
        if (with_deals) {
            SANQUAN_TRY_ASSIGN(
                const auto sums,
                load_cited_deals(context.ledger, context.indexes->history(), now, cited.front()));
            tables.insert(tables.end(), sums.begin(), sums.end());
        }
        tables.push_back(book.file_table(*alert));
        // A column of parties brings their names, which a case file cannot look up later.
        journal::Table& receivers = tables.emplace_back(
            journal::Table{"receivers", "接收方", {{"party", "机构", journal::Type::kParty}}});
        for (const wire::StatementRecord& step : found.steps) {
            for (const std::string& receiver : step.terms().addressees()) {
                receivers.rows.emplace_back().emplace_back(receiver);
            }
        }
    }
    return table_answer(call, *now.view, {"alert-case", period, std::move(tables)});
}

}  // namespace

void add_alert_case_routes(Router& router, const RouteContextPtr& context) {
    const auto handler = [&](auto answer) {
        return member_list(
            router, context,
            [context, answer](const Call& call, const Viewer& viewer) {
                return answer(*context, call, viewer);
            },
            Reach::kPage);
    };
    router.add(api::kListAlertCases, handler(list_alert_cases));
    router.add(api::kGetAlertCase, handler(show_alert_case));
}

}  // namespace sanquan::node
