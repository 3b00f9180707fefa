// Goal: carried records and traces change neither a block's result nor the journal's rows.
// Method: seeded blocks in which the bank issues and redeems small amounts, so that balances come and go and many fail.
#include <random>
#include <string>
#include <vector>

#include "contracts/apply_block.h"
#include "contracts/block_trace.h"
#include "ledger/base/amount.h"
#include "node/reports/journal/derive.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"

namespace sanquan::contracts {
namespace {

class BankBlocks {
  public:
    explicit BankBlocks(unsigned seed) : random_(seed) {}

    std::vector<Transaction> next(const Genesis& genesis) {
        std::vector<Transaction> transactions;
        for (int i = 0; i < 4; ++i) {
            auto body = sanquan::testing::body_of(genesis, "X-BANK", {operation(), operation()});
            body.set_mode(random_() % 2 == 0 ? wire::ATOMIC : wire::INDEPENDENT);
            body.add_cosigners("X-OW");
            transactions.push_back(
                sanquan::testing::signed_transaction(genesis, body, {"X-BANK", "X-OW"}));
        }
        return transactions;
    }

  private:
    wire::Operation operation() {
        const std::string reference = std::to_string(++count_);
        wire::Operation issue = sanquan::testing::issue("X-OW", 1 + (random_() % 2), reference);
        if (random_() % 5 < 2) {
            return issue;
        }
        wire::Operation redemption;
        redemption.mutable_redeem_money()->set_from("X-OW");
        redemption.mutable_redeem_money()->set_reference(reference);
        *redemption.mutable_redeem_money()->mutable_money() = issue.issue_money().money();
        return redemption;
    }

    std::mt19937 random_;
    int count_ = 0;
};

std::vector<const Transaction*> addresses_of(const std::vector<Transaction>& transactions) {
    std::vector<const Transaction*> addresses;
    addresses.reserve(transactions.size());
    for (const Transaction& transaction : transactions) {
        addresses.push_back(&transaction);
    }
    return addresses;
}

std::vector<journal::Row> rows_with(const BlockTrace* trace, const BlockContext& context,
                                    const std::vector<Transaction>& transactions,
                                    const BlockResult& result, const ReadView& parent) {
    journal::FinalBlock block{context.height, context.time};
    for (const Transaction& transaction : transactions) {
        const Bytes& receipt = result.receipts.at(block.transactions.size());
        block.transactions.push_back({transaction.id, transaction.body, {}});
        REQUIRE(block.transactions.back().receipt.ParseFromString(receipt));
    }
    const auto rows = journal::derive_rows(
        context.chain, block, parent, [](const std::string&) { return true; }, trace);
    REQUIRE(rows);
    return *rows;
}

TEST_CASE("a block's aids change no result and no row", "[contracts][apply_block]") {
    const Genesis genesis = sanquan::testing::decoded_sample();
    sanquan::testing::MapView state{*genesis_state(genesis)};
    const auto room = GENERATE(as<std::size_t>{}, 3, 1'000);
    KeptRecords carried(room);
    BankBlocks blocks(static_cast<unsigned>(room));
    int debits = 0;
    int refusals = 0;
    for (std::uint64_t height = 1; height <= 40; ++height) {
        const BlockContext context{genesis.chain, Height{height},
                                   TimeMs{genesis.message.time_ms() + height}, kNewestRules};
        const std::vector<Transaction> transactions = blocks.next(genesis);
        const BlockResult cold = apply_block(context, addresses_of(transactions), state);
        BlockTrace whole;
        const BlockResult aided =
            apply_block(context, addresses_of(transactions), state, {&carried, &whole});
        REQUIRE(aided.receipts == cold.receipts);
        REQUIRE((aided.writes == cold.writes));

        // Where a trace ends, the journal executes the rest on what the traced operations wrote.
        BlockTrace half;
        apply_block(context, {transactions.data(), &transactions[1]}, state, {nullptr, &half});
        const auto rows = rows_with(nullptr, context, transactions, cold, state);
        REQUIRE((rows_with(&whole, context, transactions, cold, state) == rows));
        REQUIRE((rows_with(&half, context, transactions, cold, state) == rows));
        for (const journal::Row& row : rows) {
            const auto* traced = whole.find(row.place.transaction, row.place.operation);
            REQUIRE((row.code != Code::kOk || traced != nullptr));
            debits += !row.movements.empty() && row.movements.front().is_debit ? 1 : 0;
            refusals += row.code == Code::kOk ? 0 : 1;
        }
        state.apply(cold.writes);
    }
    CHECK(debits > 20);
    CHECK(refusals > 20);
}

}  // namespace
}  // namespace sanquan::contracts
