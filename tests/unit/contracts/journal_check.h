// Goal: the journal accounts for every operation of every table, to the minor unit, under each rules version.
// Method: World::run derives the operation's rows, and compares their movements with the balances that really changed.
// The rows must also give the leaves that the rules hashed, or no node could prove a sale.
// A trace of the operation must give the same rows as executing it again.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "contracts/block_trace.h"
#include "contracts/core/checks.h"
#include "contracts/money/balances.h"
#include "contracts/trade_log.h"
#include "ledger/proof/merkle.h"
#include "node/reports/books/line.h"
#include "node/reports/deals/deals.h"
#include "node/reports/journal/derive.h"
#include "node/reports/journal/row_bytes.h"
#include "node/reports/journal/row_leaves.h"
#include "tests/support/catch.h"

namespace sanquan::contracts::testing {

// The state at the overlay's innermost savepoint.
class StateBefore final : public ReadView {
  public:
    explicit StateBefore(const Overlay& overlay) : overlay_(overlay), changes_(overlay.changes()) {}
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        const auto change = std::ranges::find(changes_, key, &KeyChange::key);
        return change == changes_.end() ? overlay_.get(key) : bytes_in(change->before);
    }

  private:
    const Overlay& overlay_;
    const Changes changes_;
};

inline void check_trade_leaves(const std::vector<journal::Row>& rows, const Context& context) {
    std::vector<Digest> hashes;
    for (const journal::Row& row : rows) {
        for (const Bytes& leaf :
             has_leaves(row) ? leaves_of(row, context.chain.hash, "") : std::vector<Bytes>()) {
            hashes.push_back(merkle_leaf_hash(context.chain.hash, leaf));
        }
    }
    CHECK((context.trade_log->hashes() == hashes));
}

// Turnover is what escrow paid out, so a deposit counts once. The buyer may be a payee, or get a refund beside.
inline void check_turnover(const journal::Row& row) {
    if (!row.is_trade() || !(row.subject.starts_with("O-") || row.operation == "claim_meter")) {
        return;
    }
    Amount to_all;
    for (const journal::Movement& moved : row.movements) {
        to_all = *to_all.plus(moved.amount);
    }
    const Amount amount = row.amount.value_or(Amount());
    CHECK((row.movement_of(row.buyer) == nullptr ? amount == to_all : amount <= to_all));
}

// Whatever the way to pay, each payee's net amount is what its balance gained.
inline void check_books(const journal::Row& row, const ReadView& state) {
    const auto payment = accounting::payment_of(state, row);
    if (!payment) {
        CHECK(payment.error().code == Code::kAmountOverflow);
        return;
    }
    CHECK((!row.is_trade() || payment->gross == accounting::sum_of(row.amount.value_or(Amount()))));
    for (const journal::Movement& moved : row.movements) {
        CHECK(payment->entry != accounting::Entry::kOther);
        if (payment->entry < accounting::Entry::kOther && moved.party != payment->buyer) {
            const accounting::Sum net = details_of(*payment, row, moved.party).figures.net();
            CHECK(((moved.is_debit ? -net : net) == accounting::sum_of(moved.amount)));
        }
    }
}

// All money but the banks' belongs to a deal, whose step explains each balance's change.
inline void check_deal(const journal::Row& row, const Context& context, const ReadView& state) {
    const auto deal = deals::deal_of(state, context, row);
    if (!deal) {
        CHECK((row.movements.empty() || row.kind == journal::Kind::kIssue ||
               row.kind == journal::Kind::kRedemption));
        return;
    }
    const deals::Step& step = deal->steps.front();
    if (step.is_too_large) {
        return;
    }
    std::map<std::string, deals::Sum> rest{{deal->buyer, step.sums.returned - step.sums.paid}};
    for (const deals::Part& part : step.parts) {
        rest[part.payee] += part.received;
    }
    for (const journal::Movement& moved : row.movements) {
        rest[moved.party] += accounting::sum_of(moved.amount) * (moved.is_debit ? 1 : -1);
    }
    CHECK(std::ranges::all_of(rest, [](const auto& party) { return party.second == 0; }));
}

// A test that wants the rows of its story sets this.
inline std::vector<journal::Row>* story_rows = nullptr;

// `after` holds the writes of a done operation in its innermost savepoint.
inline void check_journal(const wire::Operation& operation, const Context& context,
                          const std::string& subject, const Overlay& after) {
    journal::FinalBlock block{context.height, context.time};
    journal::BlockTransaction& transaction = block.transactions.emplace_back();
    transaction.id = context.transaction;
    transaction.body.set_sender(context.sender);
    transaction.body.mutable_cosigners()->Add(context.signers.begin(), context.signers.end());
    *transaction.body.add_operations() = operation;
    transaction.receipt.add_results()->set_subject(subject);
    const StateBefore before(after);
    const auto may_be_shared = [](const std::string&) { return true; };
    const auto rows = journal::derive_rows(context.chain, block, before, may_be_shared);
    REQUIRE(rows);
    BlockTrace trace;
    trace.add(0, 0, after.changes());
    const auto traced = journal::derive_rows(context.chain, block, before, may_be_shared, &trace);
    CHECK((traced && *traced == *rows));
    if (context.trade_log != nullptr) {
        check_trade_leaves(*rows, context);
    }

    Overlay booked(before);
    std::vector<journal::Row> stored;
    REQUIRE(journal::walk_encoded(journal::encode_rows(*rows), {.from = {}},
                                  [&](const journal::Row& row) {
                                      stored.push_back(row);
                                      return true;
                                  }));
    CHECK((stored == *rows));
    for (const journal::Row& row : stored) {
        INFO(row.operation);
        check_turnover(row);
        check_books(row, after);
        check_deal(row, context, after);
        if (story_rows != nullptr) {
            story_rows->push_back(row);
        }
        if (row.kind <= journal::Kind::kVoucher || row.kind == journal::Kind::kNegotiation ||
            row.kind == journal::Kind::kGrant || row.kind == journal::Kind::kGrantEnd) {
            CHECK_FALSE((row.asset.empty() || row.seller.empty() || row.buyer.empty()));
        }
        for (const journal::Movement& moved : row.movements) {
            if (moved.is_debit) {
                debit(booked, moved.party, make_money(row.currency, moved.amount));
            } else {
                credit(booked, moved.party, row.currency, moved.amount);
            }
        }
    }
    for (const Changes& changes : {after.changes(), booked.changes()}) {
        for (const auto& [key, was, is, table] : changes) {
            if (key.starts_with("balance/") && booked.get(key) != after.get(key)) {
                FAIL_CHECK("the journal does not add up to " << key);
            }
        }
    }
}

}  // namespace sanquan::contracts::testing
