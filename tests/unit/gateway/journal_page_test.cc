// Goal: a page of the journal examines a bounded number of rows, loses none, and ends where it would without the hidden ones.
// Method: a ledger of more rows than two pages examine, and a journal that counts what the index hands on.
#include "node/gateway/views/tables/journal_page.h"

#include "ledger/store/memory_kv_store.h"
#include "node/gateway/access/visible_journal.h"
#include "node/index/index_walk.h"
#include "tests/support/catch.h"
#include "tests/support/sales_ledger.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kRowsPerBlock = 1'000;
constexpr std::uint64_t kLongJournalBlocks = 2 * kRowsExaminedMax / kRowsPerBlock + 10;

struct CountingJournal final : journal::Journal {
    explicit CountingJournal(const journal::Journal& counted) : all(counted) {}
    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override {
        return all.walk(filter, [&](const journal::Row& row) {
            ++rows;
            return visit(row);
        });
    }
    const journal::Journal& all;
    mutable std::uint64_t rows = 0;
};

struct LongJournal {
    struct Pages {
        std::vector<std::string> cursors;
        std::vector<std::string> ids;
        std::uint64_t examined_most = 0;  // by one page
    };

    LongJournal() {
        for (std::uint64_t i = 0; i < kLongJournalBlocks; ++i) {
            ledger.add_block(kRowsPerBlock, 500, 70);
        }
        REQUIRE(index.follow(std::chrono::hours(1)));
    }

    [[nodiscard]] Pages read(const Viewer& viewer, std::map<std::string, std::string> query) const {
        Call call;
        call.query = std::move(query);
        Pages pages;
        do {
            const CountingJournal counted(index);
            const VisibleJournal rows(counted, ledger.state(), viewer,
                                      VisibleJournal::Reading::kOnePage);
            const Sheet sheet = load_journal_page(ledger, index, rows, call).value();
            for (const auto& row : sheet.tables[0].rows) {
                pages.ids.push_back(row[0].text);
            }
            pages.examined_most = std::max(pages.examined_most, counted.rows);
            pages.cursors.push_back(sheet.next_cursor);
            call.query["cursor"] = sheet.next_cursor;
            REQUIRE(pages.cursors.size() < 100);
        } while (!pages.cursors.back().empty());
        return pages;
    }

    SalesLedger ledger;
    HistoryIndex index{ledger, std::make_unique<MemoryKvStore>()};
};

TEST_CASE_METHOD(LongJournal, "a page ends after a stated number of rows", "[journal]") {
    const Viewer stranger{"X-NO-BUSINESS", false};
    const Viewer auditor{"X-AUDITOR", true};
    const std::string trader = SalesLedger::party(123);
    for (const std::string order : {"asc", "desc"}) {
        const Pages empty = read(stranger, {{"order", order}, {"limit", "1"}});
        CHECK(empty.ids.empty());
        CHECK(empty.cursors.size() == 3);
        CHECK(empty.examined_most >= kRowsExaminedMax);
        CHECK(empty.examined_most <= kRowsExaminedMax + 2 * kRowsPerBlock);

        // A guess that hidden rows confirm gives the same pages as one that they do not.
        for (const auto& [name, value] : {std::pair<std::string, std::string>{"party", trader},
                                          {"party", "X-NOBODY"},
                                          {"kind", "sale"},
                                          {"kind", "freeze"}}) {
            CHECK(read(stranger, {{"order", order}, {name, value}}).cursors == empty.cursors);
        }

        std::vector<std::string> all;
        REQUIRE(index.walk({.party = trader, .descending = order == "desc"},
                           [&](const journal::Row& row) {
                               all.push_back(journal::id_of(row.place));
                               return true;
                           }));
        REQUIRE(all.size() > 500);
        for (const char* limit : {"5000", "100"}) {
            CHECK(read(auditor, {{"order", order}, {"party", trader}, {"limit", limit}}).ids ==
                  all);
        }
    }

    const Pages booked = read(auditor, {{"reference", "sale-209999"}});
    CHECK(booked.ids.size() == 1);
    CHECK(booked.cursors.size() == 1);

    // A made-up cursor may lie outside its own period.
    for (const char* cursor : {"1_210_999.0.0.0", "5_210_1.0.0.0", "1_210_0.0.0.0"}) {
        CHECK(read(stranger, {{"cursor", cursor}}).ids.empty());
    }
}

TEST_CASE("a walk ends at the request's deadline, and when the gateway stops", "[journal]") {
    SalesLedger ledger;
    ledger.add_block(3, 2, 2);
    const HistoryIndex index(ledger, std::make_unique<MemoryKvStore>());
    const auto walk = [&] { return index.walk({}, [](const journal::Row&) { return true; }); };
    using Time = std::chrono::steady_clock::time_point;
    {
        const WalkDeadline passed({}, Time::min());
        CHECK(walk().error().code == Code::kTimeout);
    }
    {
        std::stop_source gateway;
        const WalkDeadline distant(gateway.get_token(), Time::max());
        CHECK(walk());
        gateway.request_stop();
        CHECK(walk().error().code == Code::kStopping);
    }
    CHECK(walk());
}

}  // namespace
}  // namespace sanquan::node
