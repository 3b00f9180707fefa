// Goal: each alert rule finds its pattern and ignores innocent look-alikes.
// Method: planted trades on both sides of every threshold, and a seeded market against a plain recount.
#include <algorithm>
#include <random>

#include "ledger/model/asset_code.h"
#include "node/reports/alerts/detector.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/restarted_detector.h"

namespace sanquan::alerts {
namespace {

constexpr std::uint64_t kDayMs = 86'400'000;

struct WatchedMarket {
    WatchedMarket() {
        row.kind = journal::Kind::kSale;
        row.sector = "S01";
        row.currency = "CNY";
    }

    // Passes an asset, by default a new one, along owners with one-letter names.
    void sell(std::string_view owners, std::uint64_t price = 100, const std::string& asset = {}) {
        row.asset = asset.empty() ? std::to_string(row.place.height.value) : asset;
        for (std::size_t at = 1; at < owners.size(); ++at) {
            row.seller = owners[at - 1];
            row.buyer = owners[at];
            row.amount = *Amount(price).times(scale);
            ++row.place.height.value;
            for (const Alert& alert : detector.inspect(row, limits)) {
                REQUIRE((all.empty() || all.back().id < alert.id));
                REQUIRE((*decode_alert(encode_alert(alert)) == alert));
                all.push_back(alert);
            }
        }
    }
    void repeat(int times, std::string_view owners, std::uint64_t price = 100) {
        while (times-- > 0) {
            sell(owners, price);
        }
    }
    void wait(std::uint64_t ms) { row.time.value += ms; }
    // One field of each alert of a rule, each followed by a semicolon.
    [[nodiscard]] std::string found(Rule rule, std::string Alert::* field = &Alert::parties) const {
        std::string text;
        for (const Alert& alert : all) {
            text += alert.rule == rule ? alert.*field + ';' : "";
        }
        return text;
    }

    Thresholds limits = default_thresholds(ChainProfile::kProduction);
    journal::Row row;
    std::uint64_t scale = 1;
    RestartedDetector detector{2};
    std::vector<Alert> all;
};

TEST_CASE_METHOD(WatchedMarket, "a return names its sales, its prices and its threshold") {
    sell("ABC", 190, "map");
    sell("DE", 100, "old");
    CHECK(all.empty());
    wait(limits.return_ms);
    sell("CB", 20, "map");
    wait(1);
    sell("ED", 100, "old");
    REQUIRE(all.size() == 1);
    CHECK(text_of(all[0].id) == "4.0.0.0-12");
    CHECK(all[0].party == "B");
    CHECK(all[0].rows == "2.0.0.0 4.0.0.0");
    CHECK(all[0].amount == "20");
    CHECK(all[0].compared == "190");
    CHECK(all[0].threshold == "alert.return_ms=31536000000");
    const auto table = alert_table(all);
    CHECK(table.rows[0].size() == table.columns.size());
}

TEST_CASE_METHOD(WatchedMarket, "sales back and forth are reported once per period") {
    sell("CDC");
    sell("EFEG");
    sell("ABABABABA", 100, "map");
    CHECK(found(Rule::kToAndFro) == "A B;");
    CHECK(found(Rule::kCircle).empty());
    wait(limits.period_ms + 1);
    sell("ABA", 100, "map");
    CHECK(found(Rule::kToAndFro) == "A B;");
    sell("AB", 100, "map");
    CHECK(found(Rule::kToAndFro) == "A B;A B;");
}

TEST_CASE_METHOD(WatchedMarket, "mutual sales need both directions within the period") {
    repeat(3, "AB");
    sell("CD");
    wait(limits.period_ms);
    row.sector = "S02";
    repeat(2, "BA");
    wait(1);
    sell("DC");
    CHECK(found(Rule::kMutual) == "A B;");
    CHECK(found(Rule::kMutual, &Alert::sector) == ";");
}

TEST_CASE_METHOD(WatchedMarket, "only outsiders who paid as much make mutual purchases routine") {
    row.kind = journal::Kind::kSettlement;
    // A sells rain and B sells wind. Each has two further customers.
    const auto audience_after = [&](const char* first, const char* second, std::uint64_t price) {
        wait(limits.return_ms);
        sell("AX", 100, "rain");
        sell("AY", 100, "rain");
        sell(first, price, "wind");
        sell(second, price, "wind");
        sell("AB", 100, "rain");
        all.clear();
        sell("BA", 100, "wind");
        REQUIRE(found(Rule::kMutual) == "A B;");
        return std::ranges::find(all, Rule::kMutual, &Alert::rule)->audience;
    };
    CHECK(audience_after("BX", "BY", 90) == Audience::kWithoutDeals);
    sell("BA", 5'000, "junk");
    CHECK(found(Rule::kMutual) == "A B;A B;");
    CHECK(all.back().audience == Audience::kWithDeals);
    CHECK(audience_after("BX", "BY", 89) == Audience::kEverybody);
    CHECK(audience_after("BX", "BX", 100) == Audience::kEverybody);

    journal::Row shares;
    shares.kind = journal::Kind::kShares;
    shares.subject = shares.seller = "Z";
    shares.buyer = "B";
    shares.detail = "6000/10000";
    detector.inspect(shares, limits);
    CHECK(audience_after("BX", "BZ", 100) == Audience::kEverybody);
}

TEST_CASE_METHOD(WatchedMarket, "a large stake relates parties until it is sold") {
    const auto transfer = [&](const char* company, const char* seller, const char* buyer,
                              const char* part) {
        journal::Row shares;
        shares.kind = journal::Kind::kShares;
        shares.subject = company;
        shares.seller = seller;
        shares.buyer = buyer;
        shares.detail = part;
        CHECK(detector.inspect(shares, limits).empty());
    };
    transfer("A", "A", "H", "2001/10000");
    transfer("B", "B", "H", "5000/10000");
    transfer("C", "C", "H", "2000/10000");
    sell("HABCH");
    transfer("B", "H", "X", "3000/10000");
    sell("HBXB");
    CHECK(found(Rule::kRelated) == "H A;A B;B X;");
}

TEST_CASE_METHOD(WatchedMarket, "refusals are not trades, and licences move no ownership") {
    row.kind = journal::Kind::kRefusal;
    sell("ABAB");
    CHECK(all.empty());
    row.kind = journal::Kind::kSettlement;
    sell("ABAB");
    CHECK(all.size() == 1);
    CHECK(found(Rule::kMutual) == "A B;");
}

TEST_CASE_METHOD(WatchedMarket, "a circle moves one asset, or similar sums") {
    sell("ABC", 100, "map");
    sell("CA", 900, "map");
    sell("DEF", 110);
    sell("FD", 100);
    sell("GHI", 111);
    sell("IG", 100);
    sell("JKL");
    sell("JL");
    sell("abcdef");
    sell("fa");
    sell("mnopqrs");
    sell("sm");
    sell("XYZ", 100, "slow");
    wait(limits.period_ms + 1);
    sell("ZX", 100, "slow");
    CHECK(found(Rule::kCircle) == "A B C;D E F;a b c d e f;");
    CHECK(found(Rule::kCircle, &Alert::count) == "3;3;6;");
}

TEST_CASE_METHOD(WatchedMarket, "a price jumps only against its own kind and currency") {
    sell("AB", 1, "map");
    sell("BC", 100, "map");
    sell("CD", 10'001, "map");
    sell("DE", 0, "map");
    row.currency = "USD";
    sell("EF", 50'000, "map");
    row.kind = journal::Kind::kSettlement;
    sell("FG", 1, "map");
    row.kind = journal::Kind::kPaidUse;
    sell("FG", 1, "map");
    sell("FG", 5'000, "map");
    CHECK(found(Rule::kPriceJump, &Alert::compared) == "100;10001;");
}

TEST_CASE_METHOD(WatchedMarket, "outliers agree with a median that is counted afresh") {
    limits.window_trades = 30;
    std::mt19937 random(1);
    std::vector<std::uint64_t> prices;
    std::string medians;
    for (std::ptrdiff_t made = 0; made < 500; ++made) {
        const std::uint64_t price = std::uint64_t{1} << (random() % 18);
        std::vector window(prices.end() - std::min<std::ptrdiff_t>(made, 30), prices.end());
        std::ranges::sort(window);
        const std::uint64_t median = made < 20 ? price : window[(window.size() - 1) / 2];
        medians += price > 100 * median || median > 100 * price ? std::to_string(median) + ';' : "";
        prices.push_back(price);
        sell("AB", price);
    }
    row.sector = "S02";
    sell("AB", 1'000'000'000);
    CHECK_FALSE(medians.empty());
    CHECK(found(Rule::kPriceOutlier, &Alert::compared) == medians);
}

TEST_CASE_METHOD(WatchedMarket, "concentration needs more than the share, in several trades") {
    repeat(5, "AH");
    repeat(5, "BH");
    repeat(10, "CD");
    CHECK(all.empty());
    repeat(3, "EH");
    sell("FG", 9'000);
    CHECK(found(Rule::kConcentration, &Alert::party) == "H;");
    CHECK(found(Rule::kConcentration, &Alert::amount) == "1100;");
    CHECK(found(Rule::kConcentration, &Alert::compared) == "2100;");
}

TEST_CASE_METHOD(WatchedMarket, "the largest prices overflow nothing") {
    limits.window_trades = 1'000;
    scale = UINT64_MAX;
    repeat(1'100, "AB", INT64_MAX);
    CHECK(all.size() == 2);
    CHECK(found(Rule::kConcentration, &Alert::party) == "A;B;");
}

TEST_CASE_METHOD(WatchedMarket, "a burst is suspicious only after a silence") {
    sell("ST", 100, "map");
    wait(1);
    sell("UV");
    wait(limits.dormant_ms - 1);
    repeat(5, "UN");
    sell("SN");
    for (int day = 0; day < 5; ++day) {
        sell("TN");
        wait(kDayMs);
    }
    repeat(4, "SN");
    CHECK(found(Rule::kDormant).empty());
    repeat(9, "SN");
    sell("abcdef", 100, "map");
    CHECK(found(Rule::kDormant, &Alert::party) == "S;;");
    CHECK(found(Rule::kDormant, &Alert::sector) == ";S01;");
}

// Datasets with real codes, which one-letter buyers acquire from S.
struct CollectedMarket : WatchedMarket {
    CollectedMarket() {
        limits.sector_datasets = 2;
        limits.region_datasets = 3;
    }
    void acquire(journal::Kind kind, const std::string& buyer, const std::string& sector,
                 std::uint64_t serial, const std::string& region = "530100") {
        row.kind = kind;
        row.sector = sector;
        sell("S" + buyer, 100, format({region, sector, serial}));
    }
    void hold(const char* company, const char* holder, const char* part) {
        journal::Row shares;
        shares.kind = journal::Kind::kShares;
        shares.subject = shares.seller = company;
        shares.buyer = holder;
        shares.detail = part;
        CHECK(detector.inspect(shares, limits).empty());
    }
};

TEST_CASE_METHOD(CollectedMarket, "orders, licences and purchases add up to a combination") {
    using enum journal::Kind;
    acquire(kOrder, "A", "S01", 1);
    acquire(kOrder, "A", "S01", 1);
    acquire(kGrant, "A", "S01", 2);
    acquire(kRefusal, "A", "S01", 3);
    acquire(kOrder, "B", "S01", 3);
    acquire(kOrder, "A", "S02", 1);
    CHECK(all.empty());
    acquire(kSale, "A", "S01", 3);
    acquire(kShares, "A", "S01", 4);
    CHECK(found(Rule::kCombination, &Alert::threshold) ==
          "combination.sector_datasets=2;combination.region_datasets=3;");
    CHECK(found(Rule::kCombination, &Alert::sector) == "S01;;");
    CHECK(found(Rule::kCombination, &Alert::amount) == ";;");
    CHECK(all.at(0).rows == "2.0.0.0 3.0.0.0 7.0.0.0");
    CHECK(all.at(0).concerns(format({"530100", "S01", 2})));
    CHECK_FALSE(all.at(0).concerns(format({"530100", "S02", 1})));
}

TEST_CASE_METHOD(CollectedMarket, "related buyers collect together, within the period") {
    using enum journal::Kind;
    acquire(kOrder, "A", "S01", 9);
    wait(limits.combination_ms + 1);
    acquire(kOrder, "A", "S01", 1);
    acquire(kOrder, "C", "S01", 2);
    hold("A", "H", "2001/10000");
    hold("M", "H", "9000/10000");
    hold("B", "M", "9000/10000");
    hold("C", "H", "2000/10000");
    acquire(kOrder, "H", "S01", 3, "530300");
    CHECK(all.empty());
    acquire(kOrder, "B", "S01", 4);
    CHECK(found(Rule::kCombination) == "S A H B;");
}

TEST_CASE("an alert id has one spelling") {
    CHECK(parse_alert_id("8.0.1.0-12"));
    for (const char* text : {"", "-", "8.0.1.0", "8.0.1.0-", "8.0.1.0-012", "8.0.1.0-70000"}) {
        CHECK_FALSE(parse_alert_id(text));
        CHECK_FALSE(decode_alert(text));
    }
}

}  // namespace
}  // namespace sanquan::alerts
