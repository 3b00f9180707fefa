// Goal: the index gives exactly the rows that a filter matches, also after a power cut or damage, and dates and CSV mean
// what people expect. Method: a ledger of sales, with a plain list of its rows as the model.
#include <random>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/store/memory_kv_store.h"
#include "node/gateway/access/visible_journal.h"
#include "node/gateway/views/tables/table_text.h"
#include "node/index/history_index.h"
#include "node/index/index_keys.h"
#include "node/reports/journal/row_bytes.h"
#include "tests/support/catch.h"
#include "tests/support/sales_ledger.h"

namespace sanquan::node {
namespace {

std::vector<journal::Row> walked(const journal::Journal& rows, const journal::Filter& filter = {}) {
    std::vector<journal::Row> found;
    REQUIRE(rows.walk(filter, [&](const journal::Row& row) {
        found.push_back(row);
        return true;
    }));
    return found;
}

struct IndexedSales {
    IndexedSales() {
        for (std::uint64_t i = 0; i < 100; ++i) {
            ledger.add_block(i % 4, 90, 70);
        }
        REQUIRE(index.follow(std::chrono::hours(1)));
    }

    SalesLedger ledger;
    std::unique_ptr<MemoryKvStore> handed_over = std::make_unique<MemoryKvStore>();
    MemoryKvStore& store = *handed_over;
    HistoryIndex index{ledger, std::move(handed_over)};
};

TEST_CASE_METHOD(IndexedSales, "every filter gives the rows that it matches", "[journal]") {
    const auto all = walked(index);
    REQUIRE(all.size() == 150);
    const journal::RowList model(all);
    std::mt19937 dice(15);
    for (int i = 0; i < 500; ++i) {
        const journal::Row& row = all[dice() % all.size()];
        const auto maybe = [&]<typename Value>(const Value& value) {
            return dice() % 4 == 0 ? value : Value();
        };
        const journal::Filter filter{
            Height{dice() % 50},
            Height{40 + dice() % 70},
            maybe(std::vector{journal::Kind::kRefusal, row.kind}),
            maybe(row.buyer),
            maybe(row.asset),
            maybe(row.sector),
            maybe(row.reference),
            maybe(std::optional(i % 3 == 0 ? Code::kInsufficientFunds : Code::kOk)),
            maybe(std::optional(all[dice() % all.size()].place)),
            i % 2 == 0};
        REQUIRE((walked(index, filter) == walked(model, filter)));
    }
}

TEST_CASE_METHOD(IndexedSales, "an asset's rows are found without the other blocks", "[journal]") {
    const std::string asset = walked(index, {Height{42}, Height{42}}).front().asset;
    const auto own = walked(journal::RowList(walked(index)), {.asset = asset});
    KvBatch change;
    SECTION("a neighbour is not read") { change.erase(index_keys::rows(41)); }
    SECTION("an earlier release named only the span") {
        change.put(index_keys::with_number(index_keys::term(index_keys::kAsset, asset), 2), "");
    }
    REQUIRE(store.write(change, /*sync=*/true));
    CHECK((walked(index, {.asset = asset}) == own));
}

TEST_CASE_METHOD(IndexedSales, "no row is silently absent", "[journal]") {
    const auto all = walked(index);
    SECTION("after a power cut") { store.forget_unsynced(); }
    SECTION("after damage") {
        KvBatch damage;
        SECTION("a lost block") { damage.erase(index_keys::rows(42)); }
        SECTION("a cut block") {
            damage.put(index_keys::rows(42), journal::encode_rows(all).substr(0, 30));
        }
        REQUIRE(store.write(damage, /*sync=*/true));
        const Status status = index.walk({}, [](const journal::Row&) { return true; });
        REQUIRE_FALSE(status);
        CHECK(status.error().code == Code::kTimeout);
        REQUIRE(index.follow(std::chrono::hours(1)));
    }
    CHECK((walked(index) == all));
}

TEST_CASE_METHOD(IndexedSales, "a day runs from midnight to midnight in its zone", "[journal]") {
    const auto range = [&](std::map<std::string, std::string> query) {
        Call call;
        call.query = std::move(query);
        const auto period = period_of(ledger, call);
        return period ? std::to_string(period->from.value) + ".." +
                            std::to_string(period->to.height.value)
                      : std::string(text(period.error().code));
    };
    CHECK(range({{"day", "2026-12-01"}}) == "1..9");
    CHECK(range({{"day", "2026-12-02"}, {"at", "50"}}) == "10..50");
    CHECK(range({{"day", "2026-12-01"}, {"zone", "Z"}}) == "1..100");
    CHECK(range({{"day", "1969-01-01"}}) == "1..0");
    CHECK(range({{"day", "2030-01-01"}, {"at", "50"}}) == "51..50");
    CHECK(range({{"from", "2026-12-01T16:00:00.001Z"}, {"to", "2026-12-02T00:00:05 08:00"}}) ==
          "11..15");
    CHECK(range({{"from", "2026-12-02"}, {"to", "2026-12-01"}}) == "BAD_REQUEST");
    CHECK(range({{"to", "2026-02-30"}}) == "BAD_REQUEST");
    CHECK(range({{"zone", "Asia"}}) == "BAD_REQUEST");
    CHECK(range({{"to", "101"}}) == "NOT_FOUND");
}

TEST_CASE("an owner finds its asset's earlier sale without reading every asset", "[journal]") {
    struct OneAsset final : ReadView {
        [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
            reads += key.starts_with("asset/") ? 1U : 0U;
            wire::AssetRecord asset;
            asset.add_owners()->set_organisation(key == own ? "X-OWNER" : "X-OTHER");
            return key.starts_with("asset/") ? std::optional(encode(asset)) : std::nullopt;
        }
        Bytes own = keys::asset(SalesLedger::asset(24'999));
        mutable std::size_t reads = 0;
    };
    std::vector<journal::Row> sales(25'001);
    for (std::size_t i = 0; i < sales.size(); ++i) {
        sales[i].place.height.value = i + 1;
        sales[i].kind = journal::Kind::kSale;
        sales[i].asset = SalesLedger::asset(std::min<std::size_t>(i, 24'999));
    }
    sales.back().buyer = "X-OWNER";
    const auto state = std::make_shared<OneAsset>();
    const journal::RowList all(std::move(sales));
    CHECK(walked(VisibleJournal(all, {Height{25'001}, {}, {}, state, {}}, {"X-OWNER"})).size() ==
          2);
    CHECK(state->reads < 21'000);
}

TEST_CASE("CSV keeps text as text, and shows money and time as people write them", "[journal]") {
    using journal::Type;
    const auto written = [](Type type, const journal::Cell& cell) {
        const journal::Table table{
            "t", "表", {{"cell", "值", type}, {"currency", "币种"}}, {{cell, "CNY"}}};
        const Legend legend{{{"X-A", {"甲", "=A"}}}, {{"CNY", 2}}};
        const std::string line = sheet_csv({"t", {{}, {}, 480}, {table}}, legend,
                                           Language::kEnglish, {.is_first_page = false});
        return line.substr(0, line.rfind(",CNY\r\n"));
    };
    CHECK(written(Type::kText, " =1+1") == "\"' =1+1\"");
    CHECK(written(Type::kText, "a,\"b\"") == "\"a,\"\"b\"\"\"");
    CHECK(written(Type::kText, "915300007134000123") == "\"'915300007134000123\"");
    CHECK(written(Type::kParty, "X-A") == "X-A,\"'=A\"");
    CHECK(written(Type::kMoney, "-5") == "-0.05");
    CHECK(written(Type::kMoney, "500000") == "5000.00");
    CHECK(written(Type::kMoney, journal::Cell::hidden()) == "(hidden)");
    CHECK(written(Type::kMovements, "X-A:-150 X-B:150") == "X-A:-1.50 X-B:1.50");
    CHECK(written(Type::kTime, TimeMs{SalesLedger::kStartMs}) ==
          "2026-12-01 15:59:50,2026-12-01 23:59:50");
    CHECK(written(Type::kTime, TimeMs{UINT64_MAX}).starts_with("9999-12-31"));
}

}  // namespace
}  // namespace sanquan::node
