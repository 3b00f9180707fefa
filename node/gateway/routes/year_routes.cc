#include "node/gateway/routes/year_routes.h"

#include <algorithm>
#include <array>
#include <boost/json/object.hpp>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "ledger/base/number.h"
#include "ledger/base/rfc3339.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/display/numerals.h"
#include "ledger/display/time_text.h"
#include "ledger/display/year_paper.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/route_specs.h"
#include "node/reports/figures.h"

namespace sanquan::node {
namespace {

constexpr auto kYearParts =
    std::to_array<std::pair<const char*, Report>>({{"targets", reports::targets},
                                                   {"disclosure", reports::disclosure},
                                                   {"complaints", reports::complaints_by_seller},
                                                   {"catalogue", reports::catalogue},
                                                   {"platforms", reports::platforms},
                                                   {"plan", reports::plan},
                                                   {"scorecard", reports::scorecard},
                                                   {"money", reports::money}});

// Adds a report's tables to the year's, with names and decimal money.
class YearSheets {
  public:
    YearSheets(const ReadView& state, YearReport& year) : state_(state), year_(year) {}

    Status add(const std::string& report, const Result<Sheet>& loaded) {
        if (!loaded) {
            year_.left_out[report] = loaded.error().code;
            return year_does_without(loaded.error().code) ? Status()
                                                          : tl::unexpected(loaded.error());
        }
        for (const journal::Table& table : loaded->tables) {
            add_table(report + '/' + table.name, table);
        }
        return {};
    }

    [[nodiscard]] std::string name_of(const std::string& id) const {
        const auto party =
            contracts::load<wire::OrganisationRecord>(state_, keys::organisation(id));
        return party ? text_of(reports::text_cell(party->name())) : id;
    }

  private:
    [[nodiscard]] std::string text_of(const journal::Cell& cell) const {
        return year_.chinese && !cell.zh.empty() ? cell.zh : cell.text;
    }

    [[nodiscard]] books::Cell cell_of(const journal::Cell& cell, journal::Type type,
                                      const std::string& currency) const {
        if (cell.is_hidden) {
            return {year_.chinese ? "（无权查看）" : "(hidden)"};
        }
        if (cell.text.empty()) {
            return {};
        }
        if (type == journal::Type::kMoney) {
            const auto known =
                contracts::load<wire::CurrencyRecord>(state_, keys::currency(currency));
            return {numerals::decimal(cell.text, known ? known->exponent() : 0),
                    books::CellKind::kMoney};
        }
        if (type == journal::Type::kTime) {
            return {clamped_clock_text({parse_whole<std::uint64_t>(cell.text).value_or(0)}, Zone()),
                    books::CellKind::kTime};
        }
        return {type == journal::Type::kParty ? name_of(cell.text) : text_of(cell),
                type == journal::Type::kNumber ? books::CellKind::kNumber : books::CellKind::kText};
    }

    // The trends of several currencies join into one sheet.
    void add_table(const std::string& name, const journal::Table& table) {
        auto sheet = std::ranges::find(year_.sheets, name, &books::ReportSheet::name);
        if (sheet == year_.sheets.end()) {
            sheet = year_.sheets.insert(sheet, books::ReportSheet{name, ""});
            for (const journal::Column& column : table.columns) {
                sheet->columns.push_back({column.name, ""});
            }
        }
        const auto currency = static_cast<std::size_t>(
            std::ranges::find(table.columns, "currency", &journal::Column::name) -
            table.columns.begin());
        for (const auto& row : table.rows) {
            books::Row& made = sheet->rows.emplace_back();
            for (std::size_t at = 0; at < row.size(); ++at) {
                made.cells.push_back(cell_of(row[at], table.columns[at].type,
                                             currency < row.size() ? row[currency].text : ""));
            }
        }
    }

    const ReadView& state_;
    YearReport& year_;
};

Result<Answer> show_year(const RouteContext& context, Call call, const Viewer& viewer) {
    const StateSnapshot now = context.ledger.state();
    const std::string lang =
        call.parameter("lang").value_or(call.language == Language::kChinese ? "zh" : "en");
    YearReport year{
        .year = call.parameter("year").value_or(date_text(now.time, Zone()).substr(0, 4)),
        .chinese = lang == "zh",
        .issued = std::max(now.time, call.received)};
    if (!parse_rfc3339(year.year + "-01-01T00:00:00Z") || (!year.chinese && lang != "en")) {
        return fail(Code::kBadRequest, "year must have four digits, and lang must be en or zh");
    }
    call.query.insert({{"from", year.year + "-01-01"},
                       {"to", year.year + "-12-31"},
                       {"top", "20"},
                       {"step", "month"}});
    for (const char* later : {"net", "obtainable", "custody", "deals"}) {
        call.query[later] = "true";
    }
    double work = 0;
    const auto load = [&](Report report) {
        return load_report(context, call, viewer, report, work);
    };
    SANQUAN_TRY_ASSIGN(const Sheet market, load(reports::market_day));
    const BlockStamp& last = market.period.to;
    if (market.period.from > last.height) {
        return fail(Code::kBadRequest, "the ledger has no block in that year; name another year");
    }
    year.height = last.height;
    year.time = last.time;
    year.state_root = last.root.hex();
    call.query["to"] = std::to_string(last.height.value);
    call.query.erase("top");

    YearSheets sheets(*now.view, year);
    year.issuer = sheets.name_of(viewer.organisation);
    SANQUAN_TRY(sheets.add("market-day", market));
    for (const auto& [name, report] : kYearParts) {
        SANQUAN_TRY(sheets.add(name, load(report)));
    }
    SANQUAN_TRY(sheets.add("alerts", load_alert_rules(context, call, viewer)));
    for (const auto& total : market.tables.front().rows) {
        if (const std::string& currency = total.front().text; !currency.empty()) {
            call.query["currency"] = currency;
            SANQUAN_TRY(sheets.add("market-trend", load(reports::market_trend)));
        }
    }
    Answer answer = json_answer({last.height, last.root, last.time}, {{"page", year_paper(year)}});
    answer.work = work;
    return answer;
}

}  // namespace

void add_year_route(Router& router, const RouteContextPtr& context) {
    const auto show = [context](const Call& call, const Viewer& viewer) {
        return show_year(*context, call, viewer);
    };
    router.add(api::kGetYearReport, member_list(router, context, show, Reach::kWholeState));
}

}  // namespace sanquan::node
