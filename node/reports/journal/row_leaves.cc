#include "node/reports/journal/row_leaves.h"

#include "contracts/core/checks.h"
#include "ledger/model/trade_leaves.h"

namespace sanquan::journal {

bool has_leaves(const Row& row) {
    return (row.kind == Kind::kSale && !row.settles_order()) ||
           (row.kind == Kind::kPaidUse &&
            (row.operation == "record_use" || row.operation == "claim_meter"));
}

std::vector<Bytes> leaves_of(const Row& row, HashAlgorithm algorithm, ByteView nonce) {
    wire::TradeLeaf terms;
    terms.set_kind(row.kind == Kind::kSale ? wire::TRADE_SALE : wire::TRADE_PAID_USE);
    terms.set_transaction(row.place.transaction);
    terms.set_operation(row.place.operation);
    terms.set_step(row.place.step);
    terms.set_asset(row.asset);
    *terms.mutable_money() = contracts::make_money(row.currency, row.amount.value_or(Amount()));
    terms.set_seller(row.seller);
    terms.set_buyer(row.buyer);
    terms.set_grant(row.subject);
    std::vector<TradeCredit> credits;
    for (const Movement& movement : row.movements) {
        if (!movement.is_debit) {
            credits.push_back({movement.party, movement.amount});
        }
    }
    std::vector<Bytes> leaves;
    add_trade_leaves(algorithm, nonce, terms, std::move(credits), leaves);
    return leaves;
}

}  // namespace sanquan::journal
