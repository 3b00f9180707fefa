// Invariant escrow_of_orders: per currency, the escrows are the prices of the open orders.
//
// Looks at each order and escrow, and asks more than equal sums: an open order with a price has an
// escrow of that price, a deposit has one of its rest, and any other order has none.
// What was not touched keeps its sum.
#include <algorithm>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/invariants/all.h"
#include "contracts/money/deposit_records.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

bool is_open(const wire::OrderRecord& order) {
    return order.status() != wire::SETTLED && order.status() != wire::REFUNDED;
}

bool same_money(const wire::Money& a, const wire::Money& b) {
    return a.currency() == b.currency() && a.amount() == b.amount();
}

// Whether the amounts, which may be malformed, sum to `total`.
bool amounts_sum_to(const std::vector<ByteView>& amounts, ByteView total) {
    Result<Amount> left = Amount::decode(total);
    for (const ByteView bytes : amounts) {
        const Result<Amount> amount = Amount::decode(bytes);
        if (!left || !amount) {
            return false;
        }
        left = left->minus(*amount);
    }
    return left && left->is_zero();
}

bool is_deposit_sound(const wire::DepositRecord& deposit, const wire::OrderRecord& order,
                      const wire::Money& rest) {
    std::vector<ByteView> parts;
    parts.reserve(static_cast<std::size_t>(deposit.paid_size()));
    for (const wire::SettlementPart& part : deposit.paid()) {
        parts.emplace_back(part.amount());
    }
    return same_money(deposit.price(), order.price()) &&
           is_running(deposit.status()) == !rest.amount().empty() &&
           amounts_sum_to(parts, deposit.drawn().amount()) &&
           amounts_sum_to({deposit.drawn().amount(), deposit.refunded().amount(), rest.amount()},
                          order.price().amount());
}

std::optional<std::string> flaw_of(const ReadView& view, ByteView id) {
    if (id.starts_with(keys::kMeterPrefix)) {
        return std::nullopt;  // escrow_of_meters looks at it
    }
    const auto order = peek<tables::Order>(view, id);
    const auto escrow = peek<tables::Escrow>(view, id);
    const bool is_unpaid = order && order->status() == wire::SETTLED && order->paid().empty();
    if (const auto deposit = is_unpaid ? find_deposit(view, id) : nullptr) {
        if (is_deposit_sound(*deposit, *order, or_blank(escrow)->money())) {
            return std::nullopt;
        }
        return "the payments, refunds and escrow of the deposit of order " + Bytes(id) +
               " are not its price";
    }
    const bool is_held = order && is_open(*order) && order->has_price();
    if (is_held != (escrow != nullptr) ||
        (is_held && !same_money(order->price(), escrow->money()))) {
        return "the escrow of order " + Bytes(id) + " is not the price of an open order";
    }
    return std::nullopt;
}

class EscrowOfOrders final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "escrow_of_orders"; }

    void visit(ByteView key, const SharedValue& /*before*/, const SharedValue& /*after*/) override {
        if (is_record(key, "order") || is_record(key, "escrow") || is_record(key, "deposit")) {
            touched_.push_back(id_in(key));
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& view) override {
        // Keys come in order, so the ids of each table are sorted already.
        for (auto end = std::ranges::is_sorted_until(touched_); end != touched_.end();) {
            const auto next = std::is_sorted_until(end, touched_.end());
            std::inplace_merge(touched_.begin(), end, next);
            end = next;
        }
        touched_.erase(std::unique(touched_.begin(), touched_.end()), touched_.end());
        for (const ByteView id : touched_) {
            if (auto flaw = flaw_of(view, id)) {
                return flaw;
            }
        }
        return std::nullopt;
    }

  private:
    std::vector<ByteView> touched_;
};

}  // namespace

std::unique_ptr<Invariant> make_escrow_of_orders() { return std::make_unique<EscrowOfOrders>(); }

MaybeFlaw whole_escrow_of_orders(const WholeState& state) {
    const auto check = [&](const Bytes& id) { return flaw_of(state.view, id); };
    MaybeFlaw flaw = walk_ids(state, "order/", check);
    return flaw ? flaw : walk_ids(state, "escrow/", check);
}

}  // namespace sanquan::contracts
