#include "ledger/model/trade_leaves.h"

#include <algorithm>

#include "ledger/codec/canonical.h"

namespace sanquan {
namespace {

constexpr std::size_t kLeafSaltBytes = 16;

// SECURITY: a voucher shows the hashes of neighbouring leaves, whose prices could be guessed. Only those who may read
// the whole transaction know its nonce.
Bytes salted_leaf(HashAlgorithm algorithm, ByteView nonce, wire::TradeLeaf& leaf) {
    const Bytes place = std::to_string(leaf.operation()) + '.' + std::to_string(leaf.step()) + '/';
    const Digest salt = hash(algorithm, {"sanquan/trade-salt/v1", nonce, place, leaf.payee()});
    leaf.mutable_salt()->assign(salt.view().substr(0, kLeafSaltBytes));
    return encode(leaf);
}

}  // namespace

void add_trade_leaves(HashAlgorithm algorithm, ByteView nonce, wire::TradeLeaf& terms,
                      std::vector<TradeCredit> credits, std::vector<Bytes>& leaves) {
    leaves.push_back(salted_leaf(algorithm, nonce, terms));
    if (credits.empty() || (terms.kind() == wire::TRADE_SALE && credits.size() == 1 &&
                            credits[0].payee == terms.seller() &&
                            credits[0].amount.encode() == terms.money().amount())) {
        return;
    }
    wire::TradeLeaf payment = terms;
    payment.clear_seller();
    payment.clear_buyer();
    payment.clear_grant();
    std::ranges::sort(credits, {}, &TradeCredit::payee);
    for (const TradeCredit& credit : credits) {
        payment.set_payee(credit.payee);
        payment.mutable_money()->set_amount(credit.amount.encode());
        leaves.push_back(salted_leaf(algorithm, nonce, payment));
    }
}

}  // namespace sanquan
