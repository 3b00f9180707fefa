#include "contracts/trade_log.h"

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/payment_keys.h"
#include "ledger/model/trade_leaves.h"
#include "ledger/proof/merkle.h"

namespace sanquan::contracts {
namespace {

// This spares the usual sale a look at everything that it wrote.
bool pays_seller_alone(const wire::TradeOwnership& sale, const Overlay& overlay,
                       Overlay::Position start) {
    const Bytes key = keys::balance(sale.seller(), sale.price().currency());
    const auto gain =
        balance_in(overlay.share(key)).minus(balance_in(overlay.value_at(start, split_key(key))));
    return gain && *gain == amount_of(sale.price());
}

std::vector<TradeCredit> credits_in(const Overlay& overlay) {
    std::vector<TradeCredit> credits;
    for (BalanceChange& change : balance_changes(overlay.changes())) {
        if (!change.is_debit) {
            credits.push_back({std::move(change.party), change.amount});
        }
    }
    return credits;
}

// A claim pays out of the meter and out of its order's deposit. Nothing when its calls complete no further minor unit.
std::optional<wire::RecordUse> use_paid_by(const wire::ClaimMeter& claim, const Overlay& overlay) {
    Amount paid;
    for (const TradeCredit& part : credits_in(overlay)) {
        paid = *paid.plus(part.amount);
    }
    if (paid.is_zero()) {
        return std::nullopt;
    }
    const auto meter = peek_existing<tables::Meter>(overlay, claim.meter());
    wire::RecordUse use;
    use.set_grant(meter->grant());
    *use.mutable_paid() = make_money(claim_currency(overlay, *meter), paid);
    return use;
}

}  // namespace

std::string claim_currency(const ReadView& view, const wire::MeterRecord& meter) {
    return meter.has_deposit()
               ? meter.deposit().currency()
               : peek_existing<tables::Order>(view, meter.order())->price().currency();
}

void TradeLog::begin_transaction(std::uint32_t index, ByteView nonce) {
    transaction_ = index;
    nonce_ = nonce;
}

void TradeLog::note(const wire::Operation& operation, const Context& context,
                    const Overlay& overlay, Overlay::Position start) {
    if (&overlay != &overlay_) {
        return;
    }
    const bool is_sale = operation.has_trade_ownership();
    const auto claimed =
        operation.has_claim_meter() ? use_paid_by(operation.claim_meter(), overlay) : std::nullopt;
    const wire::RecordUse& use = claimed ? *claimed : operation.record_use();
    if (!is_sale && !use.has_paid()) {
        return;
    }
    // The index of a drafted operation also counts its step (drafts.cc).
    constexpr auto kStep = static_cast<std::uint32_t>(limits::kOperationsPerTransactionMax);
    terms_.set_transaction(transaction_);
    terms_.set_operation(context.operation_index % kStep);
    terms_.set_step(context.operation_index / kStep);
    const wire::TradeOwnership& sale = operation.trade_ownership();
    if (is_sale) {
        terms_.set_kind(wire::TRADE_SALE);
        terms_.set_asset(sale.asset());
        *terms_.mutable_money() = sale.price();
        terms_.set_seller(sale.seller());
        terms_.set_buyer(sale.buyer());
        terms_.clear_grant();
    } else {
        const auto grant = peek_existing<tables::Grant>(overlay, use.grant());
        terms_.set_kind(wire::TRADE_PAID_USE);
        terms_.set_asset(grant->asset());
        *terms_.mutable_money() = use.paid();
        terms_.set_seller(grant->grantor());
        terms_.set_buyer(grant->holder());
        terms_.set_grant(use.grant());
    }
    const bool is_plain = is_sale && pays_seller_alone(sale, overlay, start);
    leaves_.clear();
    add_trade_leaves(context.chain.hash, nonce_, terms_,
                     is_plain ? std::vector<TradeCredit>() : credits_in(overlay), leaves_);
    for (const Bytes& leaf : leaves_) {
        hashes_.push_back(merkle_leaf_hash(context.chain.hash, leaf));
    }
}

void TradeLog::save(const BlockContext& block) {
    if (hashes_.empty()) {
        return;
    }
    wire::TradesRecord record;
    record.set_root(merkle_root(block.chain.hash, hashes_).bytes());
    record.set_time_ms(block.time.value);
    store(overlay_, keys::trades(block.height), record);
}

}  // namespace sanquan::contracts
