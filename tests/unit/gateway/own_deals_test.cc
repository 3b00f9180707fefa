// Goal: pages that start from a party's own rows hold exactly what a scan of the whole journal finds.
// Method: seeded games fill an index. Every party then reads its deals and its statement both ways.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "contracts/money/balances.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/asset_code.h"
#include "ledger/store/memory_kv_store.h"
#include "node/gateway/access/viewer.h"
#include "node/index/index_walk.h"
#include "node/index/interests.h"
#include "node/index/row_filer.h"
#include "node/reports/books/statement_page.h"
#include "node/reports/deals/advances.h"
#include "node/reports/deals/deal_tables.h"
#include "node/reports/journal/derive.h"
#include "tests/game/game.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/fake_ledger.h"

namespace sanquan::node {
namespace {

using CellRows = std::vector<std::vector<journal::Cell>>;

struct SelectedRows final : journal::Journal {
    SelectedRows(const IndexStore& index, journal::Selection own)
        : store(index), selection(std::move(own)) {}
    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override {
        return walk_index(store, &selection, filter, visit);
    }
    const IndexStore& store;
    journal::Selection selection;
};

class IndexedGame {
  public:
    // The index lacks the blocks before `first`, as on a pruned node.
    IndexedGame(const game::Game& played, Height first) : board_(played.setup), first_(first) {
        constexpr std::uint64_t kBlocksPerRestart = 37;
        RowFiler filer(last_);
        KvBatch batch;
        for (game::Move move : played.line) {
            if (last_.value % kBlocksPerRestart == 0) {
                filer = RowFiler(last_);
            }
            last_ = last_.next();
            const std::vector<journal::Row> rows = rows_of(move);
            REQUIRE(board_.play(move) == Code::kOk);
            if (last_ >= first_) {
                filer.add(last_, rows, board_.state(), batch);
                accounting::append(all_, rows);
            }
        }
        REQUIRE(store_.write(batch));
        if (first_.value > 1) {
            recover();
        }
    }

    [[nodiscard]] std::vector<std::string> parties() const { return board_.ids("organisation"); }
    [[nodiscard]] std::set<std::string> sectors() const {
        std::set<std::string> found;
        for (const std::string& code : board_.ids("asset")) {
            found.emplace(sector_of(code));
        }
        return found;
    }

    // Returns how many rows were compared. A supervisor asks for the party's deals; otherwise the party itself reads.
    std::size_t compare_deals(const std::string& party, bool is_supervisor,
                              const std::set<std::string>& sectors = {}) const {
        const auto is_own = [&](const std::string& code) {
            return names(board_.asset(code), party) ||
                   sectors.contains(std::string(sector_of(code)));
        };
        const SelectedRows own(store_,
                               {party,
                                load_interests(store_, party, is_own, sectors).value().value(),
                                {journal::Kind::kCounterEntry},
                                {},
                                sectors});
        const journal::RowList all(all_);
        const reports::Reader reader{party, is_supervisor, false, {}, {}, is_own};
        const deals::Query query{.party = is_supervisor ? party : ""};
        const CellRows scanned = read_deals(all, reader, query, SIZE_MAX);
        CHECK((read_deals(own, reader, query, 3) == scanned));
        return scanned.size();
    }

    // What the market's reports take from the steps that earn or refund.
    [[nodiscard]] CellRows read_turnover(deals::Detail detail) const {
        const auto block =
            contracts::block_on(board_.state(), board_.chain(), last_, TimeMs{board_.now_ms()});
        const contracts::Context now = contracts::question_context(block);
        const journal::RowList all(all_);
        reports::Reader supervisor;
        supervisor.sees_everything = true;
        CellRows cells;
        const auto add = [&](const deals::Deal& deal, const deals::Step& step) {
            if (step.is_trade || step.sums.net() != 0) {
                cells.push_back({deal.order, deal.asset, deal.sector, deal.seller, deal.buyer});
                cells.push_back(deals::sums_cells(step.sums));
                cells.push_back(deals::sums_cells(deals::in_cash(step)));
            }
        };
        REQUIRE(deals::each_step({board_.state(), {}, now, all, first_, supervisor},
                                 {.detail = detail}, add));
        return cells;
    }

    // The last page fails unless the lines lead to the closing balance.
    [[nodiscard]] CellRows read_statement(const std::string& party, std::size_t size) const {
        const Amount opening(game::Board(board_.setup()).balance(party));
        const accounting::Span span{
            {}, last_, {}, {{"CNY", opening, contracts::balance_of(board_.state(), party, "CNY")}}};
        const accounting::Source source{
            board_.state(), party, {}, {}, [](const std::string&) { return journal::Cell(); }};
        const auto walk = [&](const journal::Filter& filter, const accounting::RowTaker& take) {
            const auto visit = [&](const journal::Row& row) { return take(row, row).value(); };
            return size == SIZE_MAX ? journal::RowList(all_).walk({.party = party}, visit)
                                    : walk_index(store_, nullptr, filter, visit);
        };
        CellRows rows;
        for (std::optional at = accounting::StatementCursor(); at;) {
            const auto page = accounting::statement_page(source, walk, span, at, size);
            REQUIRE(page);
            REQUIRE(page->table.rows.size() <= size);
            accounting::append(rows, page->table.rows);
            at = page->next;
        }
        return rows;
    }

  private:
    [[nodiscard]] std::vector<journal::Row> rows_of(const game::Move& move) const {
        if (move.sender.empty()) {
            return {};
        }
        journal::FinalBlock block{Height{1}, TimeMs{board_.now_ms()}};
        journal::BlockTransaction& sent = block.transactions.emplace_back();
        sent.id = contracts::testing::numbered_transaction(board_.transactions() + 1);
        sent.body.set_sender(move.sender);
        sent.body.mutable_cosigners()->Add(move.signers.begin(), move.signers.end());
        *sent.body.add_operations() = move.operation;
        sent.receipt.add_results()->set_subject(move.subject);
        auto rows = journal::derive_rows(board_.chain(), block, board_.state(),
                                         [](const std::string&) { return true; });
        REQUIRE(rows);
        for (journal::Row& row : *rows) {
            row.place.height = last_;
        }
        return *rows;
    }

    void recover() {
        FakeLedger ledger;
        for (const auto& [key, value] : board_.state().writes()) {
            if (value) {
                ledger.view().entries[key] = *value;
            }
        }
        KvBatch batch;
        begin_recovering_interests(batch);
        REQUIRE(store_.write(batch));
        do {
            CHECK_FALSE(load_interests(store_, "X-ANYBODY", {}).value().has_value());
        } while (recover_interests(ledger, store_).value());
    }

    // Each deal with its parts, and then all steps. One page of any size needs no index.
    [[nodiscard]] CellRows read_deals(const journal::Journal& rows, const reports::Reader& reader,
                                      const deals::Query& query, std::size_t size) const {
        const auto block =
            contracts::block_on(board_.state(), board_.chain(), last_, TimeMs{board_.now_ms()});
        const contracts::Context now = contracts::question_context(block);
        const reports::Source source{board_.state(), {}, now, rows, first_, reader};
        deals::Page page{.last = last_, .size = size};
        page.walk = [&](const auto& selection, const auto& filter, const auto& visit) {
            return walk_index(store_, &selection, filter, visit);
        };
        CellRows cells;
        do {
            const auto found = deals::page_of_deals(source, query, page);
            REQUIRE(found);
            for (const deals::Deal& deal : *found) {
                accounting::append(cells, deals::deals_table(source, {deal}).rows);
                accounting::append(cells, deals::parts_table({deal}).rows);
            }
            page.after = std::exchange(page.full_at, std::nullopt);
        } while (page.after);
        REQUIRE(deals::each_step(source, query, [&](const auto& deal, const auto& step) {
            cells.push_back(deals::step_cells(deal, step));
        }));
        return cells;
    }

    game::Board board_;
    Height first_;
    Height last_;
    std::vector<journal::Row> all_;
    IndexStore store_{std::make_unique<MemoryKvStore>(), {}};
};

TEST_CASE("a party's pages hold what a scan of all rows finds", "[journal][deals]") {
    std::size_t deal_rows = 0;
    std::size_t sector_rows = 0;
    std::size_t lines = 0;
    for (std::uint64_t seed = 1; seed <= 7; ++seed) {
        game::Terms terms;
        terms.harms.clear();
        game::Tally tally;
        const game::Game played = game::play_game(terms, seed, tally);
        const IndexedGame whole(played, Height{1});
        const IndexedGame pruned(played, Height{played.line.size() / 2});
        CHECK((whole.read_turnover(deals::Detail::kTurnover) ==
               whole.read_turnover(deals::Detail::kWhole)));
        for (const std::string& sector : whole.sectors()) {
            sector_rows += whole.compare_deals("X-AUTHORITY", /*is_supervisor=*/false, {sector});
            sector_rows += pruned.compare_deals("X-AUTHORITY", /*is_supervisor=*/false, {sector});
        }
        for (const std::string& party : whole.parties()) {
            INFO("seed " << seed << ", party " << party);
            deal_rows += whole.compare_deals(party, /*is_supervisor=*/false);
            deal_rows += whole.compare_deals(party, /*is_supervisor=*/true);
            deal_rows += pruned.compare_deals(party, /*is_supervisor=*/false);
            const CellRows statement = whole.read_statement(party, SIZE_MAX);
            CHECK((whole.read_statement(party, 1 + (seed % 4)) == statement));
            lines += statement.size();
        }
    }
    CHECK(deal_rows > 1'000);
    CHECK(sector_rows > 0);
    CHECK(lines > 100);
}

TEST_CASE("a refund counts against held money, and the sums end as in cash", "[deals]") {
    const auto step_of = [](deals::Sums sums, deals::Sum fee) {
        deals::Step step;
        step.sums = sums;
        step.parts = {{.payee = "SELLER", .received = sums.net() - fee},
                      {.payee = "EXCHANGE", .received = fee}};
        return step;
    };
    const deals::Step month = step_of({.held = -300, .gross = 300}, 9);
    for (const deals::Sum refund : {1, 300, 599, 600, 750, 900}) {
        const bool returns_rest = refund == 300;
        const std::vector<deals::Step> cash{
            step_of({.paid = 900, .held = 900}, 0), month,
            step_of({.refunded = refund, .returned = refund}, 0),
            returns_rest ? step_of({.held = -600, .returned = 600}, 0) : month,
            returns_rest ? deals::Step() : month};
        deals::Deal deal;
        deal.steps = cash;
        deals::count_against_held(deal.steps);
        CHECK((deal.steps[2].sums.refunded == std::max<deals::Sum>(refund - 600, 0)));
        for (std::size_t i = 0; i < cash.size(); ++i) {
            deal.sums.add(deal.steps[i].sums);
            CHECK((deal.sums.held >= 0 && deal.sums.net() >= 0));
            CHECK((deal.sums.paid == deal.sums.held + deal.sums.net() + deal.sums.returned));
            CHECK((deals::in_cash(deal.steps[i]) == cash[i].sums));
        }
        CHECK((deal.sums.held == 0 && deals::advanced_by(deal, month.parts.front()) == 0));
    }
}

}  // namespace
}  // namespace sanquan::node
