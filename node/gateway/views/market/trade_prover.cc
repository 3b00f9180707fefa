#include "node/gateway/views/market/trade_prover.h"

#include <utility>

#include "contracts/core/records.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/payment_keys.h"
#include "ledger/proof/merkle.h"
#include "ledger/proof/merkle_path.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/views/history_entry.h"
#include "node/gateway/views/market/referenced_journal.h"
#include "node/reports/journal/row_leaves.h"

namespace sanquan::node {
namespace {

// `seen` is the row as the viewer sees it, and `leaf` is one of that row's.
bool shows_leaf(const journal::Row& seen, const Bytes& leaf) {
    wire::TradeLeaf parsed;
    SANQUAN_ASSERT(parsed.ParseFromString(leaf));
    return parsed.payee().empty() ? !seen.is_partial : seen.movement_of(parsed.payee()) != nullptr;
}

}  // namespace

Result<Bytes> TradeProver::prove_order(const std::string& id) {
    const Bytes key = keys::order(id);
    const auto order = contracts::load<wire::OrderRecord>(*now_.view, key);
    if (!order) {
        return fail(Code::kNotFound, "no order has this id; list your trades: sanquan trades");
    }
    SANQUAN_TRY(may_read(now_, key, viewer_));
    if (order->status() != wire::SETTLED) {
        return fail(Code::kOrderStatus, "only a settled order has a voucher, and this one is " +
                                            wire::OrderStatus_Name(order->status()) +
                                            "; see: sanquan trade show " + order->id());
    }
    return complete(key, {});
}

Result<Bytes> TradeProver::prove_row(const journal::Place& place) {
    return prove_match({.from = place.height, .to = place.height},
                       [&](const journal::Row& row) { return row.place == place; });
}

Result<Bytes> TradeProver::prove_transaction(const TransactionId& id) {
    SANQUAN_TRY_ASSIGN(const auto outcome, ledger_.find_transaction(id));
    if (outcome.receipt == nullptr || outcome.height > now_.height) {
        return fail(Code::kNotSealed, "the transaction is not in a block yet; ask again");
    }
    return prove_match({.from = outcome.height, .to = outcome.height},
                       [&](const journal::Row& row) { return row.transaction == id; });
}

Result<Bytes> TradeProver::prove_reference(const std::string& reference) {
    return prove_match({.reference = reference}, [](const journal::Row&) { return true; });
}

Result<Bytes> TradeProver::prove_match(journal::Filter filter,
                                       const std::function<bool(const journal::Row&)>& is_wanted) {
    using journal::Kind;
    filter.kinds = {Kind::kSale, Kind::kSettlement, Kind::kPaidUse};
    filter.to = std::min(filter.to, now_.height);
    std::vector<journal::Row> found;
    SANQUAN_TRY(ReferencedJournal(visible_, index_).walk(filter, [&](const journal::Row& row) {
        if (is_wanted(row)) {
            found.push_back(row);
        }
        return found.size() < 2;
    }));
    if (found.empty()) {
        filter.kinds = {Kind::kRefund};
        std::string refunded;
        SANQUAN_TRY(ReferencedJournal(visible_, index_).walk(filter, [&](const journal::Row& row) {
            if (is_wanted(row) && contracts::exists(*now_.view, keys::refund(row.subject))) {
                refunded = row.subject;
            }
            return refunded.empty();
        }));
        if (!refunded.empty()) {
            return fail(Code::kUnsupported,
                        "a refund has a record of its own; run: sanquan prove state " +
                            keys::refund(refunded));
        }
        return fail(Code::kNotFound,
                    "no such trade is visible to you; list your trades: sanquan trades");
    }
    const journal::Row& row = found[0];
    if (found.size() > 1) {
        return fail(Code::kBadRequest,
                    "several trades match, such as " + id_of(row.place) + " and " +
                        id_of(found[1].place) +
                        "; name one by the id that `sanquan trades --wide` shows");
    }
    if (row.settles_order()) {
        return prove_order(row.subject);
    }
    if (row.subject.starts_with("O-")) {
        return fail(Code::kUnsupported,
                    "a deposit's record shows who got its rest; run: sanquan prove state deposit/" +
                        row.subject);
    }
    const Bytes key = keys::trades(row.place.height);
    if (!has_leaves(row) || !contracts::exists(*now_.view, key)) {
        return fail(
            Code::kUnsupported,
            "a share of revenue, or a sale or use from before rules version 3, has no "
            "voucher of its own; its sender can run: sanquan prove receipt " +
                row.transaction.hex() +
                ", and any member can prove who owned the asset: sanquan prove state asset/" +
                row.asset + " --at " + std::to_string(row.place.height.value));
    }
    SANQUAN_TRY_ASSIGN(auto voucher, claim_leaves(row));
    return complete(key, std::move(voucher));
}

Result<wire::TradeVoucher> TradeProver::claim_leaves(const journal::Row& seen) const {
    const Height height = seen.place.height;
    std::vector<journal::Row> rows;
    SANQUAN_TRY(index_.walk({.from = height, .to = height}, [&](const journal::Row& row) {
        if (has_leaves(row)) {
            rows.push_back(row);
        }
        return true;
    }));
    const HashAlgorithm algorithm = ledger_.chain().hash;
    HistoryReader reader(ledger_);
    std::vector<Digest> hashes;
    std::vector<std::size_t> claimed;
    wire::TradeVoucher voucher;
    for (const journal::Row& row : rows) {
        SANQUAN_TRY_ASSIGN(const auto entry, reader.load({height, row.place.transaction}));
        for (const Bytes& leaf : leaves_of(row, algorithm, entry.transaction->body.nonce())) {
            if (row.place == seen.place && shows_leaf(seen, leaf)) {
                claimed.push_back(hashes.size());
                voucher.add_claims()->set_leaf(leaf);
            }
            hashes.push_back(merkle_leaf_hash(algorithm, leaf));
        }
    }
    for (std::size_t i = 0; i < claimed.size(); ++i) {
        add_path(algorithm, hashes, claimed[i],
                 *voucher.mutable_claims(static_cast<int>(i))->mutable_path());
    }
    return voucher;
}

// Any organisation may read names, titles and currencies, so only the trade's own record needed a check of access.
Result<Bytes> TradeProver::complete(const Bytes& key, wire::TradeVoucher voucher) {
    const RecordProver prove = [&](const Bytes& wanted) -> Result<ProvenRecord> {
        ++records_;
        SANQUAN_TRY_ASSIGN(Bytes file, ledger_.prove_state(wanted, std::nullopt));
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, verify_voucher(ledger_.chain().id, file));
        if (fact.value != now_.view->get(wanted)) {
            return fail(Code::kNotSealed, "the next block will make the trade provable; ask again");
        }
        return ProvenRecord{std::move(file), std::move(fact)};
    };
    SANQUAN_TRY(complete_trade_voucher(key, prove, voucher));
    return encode(voucher);
}

}  // namespace sanquan::node
