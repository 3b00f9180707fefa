// Reports give the figures that docs/reference/reports.md defines. reports.table and reminders.table run real operations and ask after
// each step; the cases here supply journal rows.
#include "node/reports/reports.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/figures.h"
#include "node/reports/journal/derive.h"
#include "node/reports/journal/row_table.h"
#include "node/reports/remedies.h"
#include "node/reports/steps/steps.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

using journal::Kind;
using journal::Row;
using journal::Tables;
using Words = std::vector<std::string>;

// The reader is an auditor, or a stranger who may read nothing.
Tables report_of(decltype(&reports::due) report, const World& world,
                 const reports::Options& options = {}, std::vector<Row> rows = {},
                 bool is_auditor = true) {
    const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
        for (const auto& [key, value] : scan_of(world.state())(prefix, "", 10'000)) {
            visit(key, value);
        }
        return Status();
    };
    const auto may = [&](const std::string&) { return is_auditor; };
    const auto tables = report({world.state(),
                                scan,
                                world.context(),
                                journal::RowList(std::move(rows)),
                                Height{1},
                                {"READER", is_auditor, is_auditor, may, may}},
                               options);
    REQUIRE(tables.has_value());
    return *tables;
}

// Each row's cells in `columns`, joined by colons. A hidden cell is "?".
Words cells(const Tables& tables, const std::string& name, const Words& columns) {
    const auto table = std::ranges::find(tables, name, &journal::Table::name);
    REQUIRE(table != tables.end());
    Words lines;
    for (const auto& row : table->rows) {
        REQUIRE(row.size() == table->columns.size());
        std::string line;
        for (const std::string& column : columns) {
            const auto found = std::ranges::find(table->columns, column, &journal::Column::name);
            const auto& cell = row.at(static_cast<std::size_t>(found - table->columns.begin()));
            line.append(":").append(cell.is_hidden ? "?" : cell.text);
        }
        lines.push_back(line.substr(1));
    }
    return lines;
}

std::string sorted_list(Words lines) {
    std::ranges::sort(lines);
    std::string list;
    for (const std::string& line : lines) {
        list.append(",").append(line);
    }
    return list.empty() ? "none" : list.substr(1);
}

Row deal(const char* seller, const char* price, Kind kind = Kind::kSale,
         const char* sector = "S01") {
    Row row;
    row.place.height = Height{1};
    row.kind = kind;
    row.sector = sector;
    row.seller = seller;
    row.buyer = "US";
    row.currency = "CNY";
    row.amount = *Amount::parse(price);
    return row;
}

Vocabulary report_words() {
    Vocabulary words = party_words();
    words.functions.merge(market_words().functions);
    words.functions.merge(meter_words().functions);
    // ask due DAYS [PARTY]
    words.questions["due"] = [](const World& world, const Words& given) {
        const reports::Options options{.party = given.size() > 1 ? given[1] : "",
                                       .within_days = std::stoull(given[0])};
        CHECK(report_of(reports::due, world, options, {}, false)[1].rows.empty());
        return sorted_list(
            cells(report_of(reports::due, world, options), "due", {"party", "kind"}));
    };
    // ask remedies ORDER PARTY
    words.questions["remedies"] = [](const World& world, const Words& given) {
        const Context now = world.context();
        const Context asked{now.chain, now.height, now.time,    {},
                            0,         given[1],   now.signers, now.rules};
        const auto order = load_existing<wire::OrderRecord>(world.state(), keys::order(given[0]));
        Words kinds;
        for (const reports::Remedy& remedy : reports::remedies_for(world.state(), asked, order)) {
            kinds.push_back(remedy.kind);
        }
        return sorted_list(kinds);
    };
    // ask capped TABLE COLUMN…
    words.questions["capped"] = [](const World& world, const Words& given) {
        return sorted_list(cells(report_of(reports::due, world, {.party = "SA1", .top = 1}),
                                 given[0], Words(given.begin() + 1, given.end())));
    };
    // ask REPORT TABLE COLUMN…
    for (const auto& named : {std::pair("catalogue", &reports::catalogue),
                              {"platforms", &reports::platforms},
                              {"scorecard", &reports::scorecard},
                              {"money", &reports::money},
                              {"reconciliation", &reports::reconciliation}}) {
        words.questions[named.first] = [named](const World& world, const Words& given) {
            return sorted_list(cells(report_of(named.second, world), given[0],
                                     Words(given.begin() + 1, given.end())));
        };
    }
    return words;
}

std::string joined(const Words& words, std::size_t first, const char* separator) {
    std::string text;
    for (std::size_t i = first; i < words.size(); ++i) {
        text.append(i == first ? "" : separator).append(words[i]);
    }
    return text;
}

// ask advice PARTY KIND WORD…: "OK" if the one item of this kind has the command "sanquan WORD…".
std::string advice(const World& world, const Words& given) {
    Words found =
        cells(report_of(reports::due, world, {.party = given[0]}), "due", {"kind", "command"});
    std::erase_if(found, [&](const std::string& one) { return !one.starts_with(given[1] + ':'); });
    const std::string all = sorted_list(found);
    return all == given[1] + ":sanquan " + joined(given, 2, " ") ? "OK" : all;
}

// ask told PARTY: the kinds that wait within a day, except the end of the table's short review.
std::string told(const World& world, const Words& given) {
    Words kinds = cells(report_of(reports::due, world, {.party = given[0], .within_days = 1}),
                        "due", {"kind"});
    std::erase(kinds, "review-ends");
    return sorted_list(kinds);
}

// ask queue ASSET OFFICE
std::string queue(const World& world, const Words& given) {
    const std::set<std::string> offices{given[1]};
    Words kinds;
    for (const steps::Step& step :
         steps::office_steps({world.state(), world.context().block(), given[0], offices, given[1],
                              steps::Insight::kWhole})) {
        static const Words words{
#define SANQUAN_STEP(Name, word, ...) word,
#include "node/reports/steps/steps.def"
#undef SANQUAN_STEP
        };
        kinds.push_back(words.at(static_cast<std::size_t>(step.kind)));
    }
    return sorted_list(kinds);
}

// ask row SENDER OPERATION: kind, amount, detail and movements of the row that the operation would make, and who books it.
std::string row_of(const World& world, const Words& given) {
    journal::FinalBlock block{world.context().height, world.time()};
    journal::BlockTransaction& transaction = block.transactions.emplace_back();
    transaction.body.set_sender(given[0]);
    transaction.receipt.add_results();
    REQUIRE(google::protobuf::TextFormat::ParseFromString(joined(given, 1, " "),
                                                          transaction.body.add_operations()));
    const auto rows = journal::derive_rows(world.chain(), block, world.state(),
                                           [](const std::string&) { return true; });
    REQUIRE(rows.has_value());
    const Row& row = rows->front();
    std::string text = std::string(word_of(row.kind)) + ':' +
                       row.amount.value_or(Amount()).to_string() + ':' + row.detail;
    std::ranges::replace(text, ' ', '_');
    for (const char* party : {"OW1", "OW2", "PC"}) {
        if (journal::Account{party, "CNY"}.lists(row)) {
            const journal::Movement* moved = row.movement_of(party);
            text.append(",").append(party);
            if (moved != nullptr) {
                text.append(moved->is_debit ? "-" : "+").append(moved->amount.to_string());
            }
        }
    }
    return text;
}

}  // namespace

TEST_CASE("Reports follow the ledger step by step", "[reports]") {
    CHECK_FALSE(
        run_script(path_in_tree("tests/unit/contracts/reports.table"), report_words()).empty());
}

TEST_CASE("Reports follow a series and its customers", "[reports]") {
    Vocabulary words = report_words();
    words.questions.insert({{"advice", advice}, {"told", told}, {"queue", queue}, {"row", row_of}});
    words.questions["rate"] = [](const World& world, const Words& /*given*/) {
        return cells(report_of(reports::targets, world), "targets", {"fraction"}).at(1);
    };
    words.questions["fresh"] = [](const World& world, const Words& /*given*/) {
        const Tables net = report_of(reports::targets, world, {.is_net = true});
        return cells(net, "targets", {"fraction"}).at(1) + ',' +
               sorted_list(cells(net, "repeats", {"repeated", "excluded"}));
    };
    CHECK_FALSE(run_script(path_in_tree("tests/unit/contracts/reminders.table"), words).empty());
}

TEST_CASE("The market report counts each completed trade of its period once", "[reports]") {
    std::vector<Row> rows{deal("A", "7"),
                          deal("A", "1"),
                          deal("A", "1"),
                          deal("A", "1", Kind::kRefusal),
                          deal("A", "1", Kind::kOrder),
                          deal("C", "30"),
                          deal("B", "10", Kind::kSettlement),
                          deal("B", "20", Kind::kPaidUse),
                          deal("D", "90", Kind::kSale, "S02")};
    rows[0].currency = "XTS";
    rows[1].place.height = Height{2};
    rows[2].is_partial = true;
    rows[3].code = Code::kSelfDeal;
    const World world;
    const Tables day = report_of(reports::market_day, world, {.top = 2}, rows);
    CHECK(cells(day, "totals",
                {"currency", "trades", "sales", "value", "lowest", "median", "highest"}) ==
          Words{"CNY:4:2:150:10:20:90", "XTS:1:1:7:7:7:7"});
    CHECK(cells(day, "sectors", {"sector", "value"}) == Words{"S01:60", "S02:90", "S01:7"});
    CHECK(cells(day, "sellers", {"rank", "party", "value"}) == Words{"1:D:90", "2:B:30", "1:A:7"});
    CHECK(cells(day, "buyers", {"party", "trades"}) == Words{"US:4", "US:1"});
    CHECK(cells(day, "refusals", {"code", "refusals"}) == Words{"SELF_DEAL:1"});
    CHECK(cells(report_of(reports::market_day, world, {.sector = "S02"}, rows), "totals",
                {"value"}) == Words{"90"});
}

TEST_CASE("A trend takes its step from the span of its trades", "[reports]") {
    constexpr std::uint64_t kNewYearMs = 1'767'196'800'000;  // Thursday, 1 January 2026, in Beijing
    constexpr std::uint64_t kDaySeconds = 86'400;
    const World world;
    const auto trend = [&](const std::vector<std::uint64_t>& seconds, const Words& columns) {
        std::vector<Row> rows;
        for (const std::uint64_t second : seconds) {
            rows.push_back(deal("A", std::to_string(10 * (rows.size() + 1)).c_str()));
            rows.back().time = TimeMs{kNewYearMs + second * 1'000};
        }
        rows.push_back(deal("A", "7"));
        rows.back().currency = "XTS";
        return cells(
            report_of(reports::market_trend, world, {.currency = "CNY", .zone_minutes = 480}, rows),
            "trend", columns);
    };
    CHECK(trend({}, {"unit"}).empty());
    CHECK(trend({0, 0, 0, 2}, {"unit", "trades", "value", "lowest", "median", "highest"}) ==
          Words{"second:3:60:10:20:30", "second:0:0:::", "second:1:40:40:40:40"});
    CHECK(trend({0, 300}, {"unit"}) == Words(21, "second"));
    CHECK(trend({0, kDaySeconds - 1}, {"unit"}) == Words(24, "hour"));
    CHECK(trend({0, 31 * kDaySeconds - 1}, {"unit"}) == Words(31, "day"));
    CHECK(trend({0, 90 * kDaySeconds}, {"unit", "start"}).front() == "week:1766937600000");
    const Words year = trend({0, 59 * kDaySeconds, 365 * kDaySeconds - 1}, {"unit", "trades"});
    REQUIRE(year.size() == 12);
    CHECK(Words(year.begin(), year.begin() + 3) == Words{"month:1", "month:0", "month:1"});
    CHECK(trend({0, 3'650 * kDaySeconds}, {"unit"}) == Words(10, "year"));
}

TEST_CASE("Turnover stays exact beyond the largest amount", "[reports]") {
    const std::vector<Row> rows(10, deal("A", "170141183460469231731687303715884105727"));
    CHECK(cells(report_of(reports::market_day, World(), {}, rows), "totals", {"value"}) ==
          Words{"1701411834604692317316873037158841057270"});
}

TEST_CASE("A net total stays exact and ordered below zero", "[reports]") {
    reports::Total net;
    net.subtract(Amount(7));
    CHECK(net.to_string() == "-7");
    CHECK(net < reports::Total());
    net.add(Amount(7));
    CHECK(net == reports::Total());
    for (int i = 0; i < 10; ++i) {
        net.subtract(*Amount::parse("170141183460469231731687303715884105727"));
    }
    CHECK(net.to_string() == "-1701411834604692317316873037158841057270");
}

TEST_CASE("A platform's score follows the formula, and strangers do not see it", "[reports]") {
    World world;
    world.franchise("S01", "PC", kStart + 1'000);
    std::vector<Row> rows(4, deal("PC", "1", Kind::kDelivery));
    for (const Kind kind :
         {Kind::kSettlement, Kind::kSettlement, Kind::kRefund, Kind::kComplaint}) {
        rows.push_back(deal("PC", "1", kind));
    }
    rows.back().operation = "complain";
    rows.push_back(deal("PC", "1", Kind::kRefund, "S02"));
    rows.push_back(deal("PC", "1", Kind::kRefund));
    rows.back().operation = "refund_order";  // its order counts as settled
    // 40 × 2/3 + 30 × 3/4
    CHECK(cells(report_of(reports::scorecard, world, {}, rows), "platforms", {"score"}) ==
          Words{"49.16"});
    CHECK(cells(report_of(reports::scorecard, world, {}, rows, false), "platforms",
                {"platform", "score", "settled"}) == Words{"PC:?:?"});
}

TEST_CASE("A product that two paths lead to is counted once", "[reports]") {
    World world;
    wire::AssetRecord asset;
    asset.add_owners()->set_organisation("OW1");
    asset.mutable_owners(0)->set_basis_points(10'000);
    store(world.state(), keys::asset("A"), asset);
    std::vector<Row> rows;
    std::vector<Row> derivations;
    for (const auto& [code, inputs] : std::map<std::string, Words>{
             {"B", {"A"}}, {"C", {"A"}}, {"D", {"B", "C"}}, {"E", {"X"}}}) {
        wire::DerivationRecord made;
        for (const std::string& input : inputs) {
            made.add_inputs()->set_asset(input);
        }
        store(world.state(), keys::derivation(code), made);
        store(world.state(), keys::dataset(code), wire::DatasetRecord());
        derivations.emplace_back(deal("PC", "0", Kind::kDerivation)).asset = code;
        derivations.back().sources = inputs;
        Row& row = rows.emplace_back(deal("PC", "100"));
        row.place.transaction = static_cast<std::uint32_t>(rows.size());
        row.asset = code;
        row.movements = {{"OW1", Amount(25)}, {"PC", Amount(75)}, {"US", Amount(100), true}};
    }
    rows[2].is_partial = true;
    rows.insert(rows.begin(), derivations.begin(), derivations.end());
    const Tables found = report_of(reports::descendants, world, {.asset = "A", .top = 2}, rows);
    CHECK(cells(found, "products", {"asset", "depth"}) == Words{"B:1", "C:1", "D:2"});
    CHECK(cells(found, "trades", {"asset", "amount", "received"}) == Words{"C:100:25", "D:?:25"});
    CHECK(cells(found, "received", {"party", "payments", "amount"}) == Words{"OW1:3:75"});
}

}  // namespace sanquan::contracts::testing
