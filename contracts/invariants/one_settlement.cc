// Invariant one_settlement: an order is settled once. What its settlement did stays as it is: a
// settled order keeps its status, payments and grant, a refunded one is never paid; the payments sum
// up to the price; one grant names the order, and the order names that grant. The sale of an asset has no grant.
#include <algorithm>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/invariants/all.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/deposit_records.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

// What may still change once an order is closed: its voucher and the count of applications.
Bytes closed_part(wire::OrderRecord order) {
    order.clear_voucher();
    order.clear_applications();
    return encode(order);
}

bool is_paid_whole(const wire::OrderRecord& order) {
    Amount sum;
    for (const wire::SettlementPart& part : order.paid()) {
        const Result<Amount> amount = Amount::decode(part.amount());
        const Result<Amount> more = amount ? sum.plus(*amount) : amount;
        if (!more) {
            return false;
        }
        sum = *more;
    }
    return order.has_price() ? sum.encode() == order.price().amount() : order.paid().empty();
}

bool passes_asset(const ReadView& view, const wire::OrderRecord& order) {
    return sells_ownership(order) && order.usage_grant().empty() &&
           exists<tables::OrderSale>(view, order.id());
}

bool was_paid_out(const wire::OrderRecord& order) {
    return !order.paid().empty() || !order.usage_grant().empty();
}

std::optional<std::string> flaw_of_settled(const ReadView& view, ByteView id,
                                           const wire::OrderRecord& order) {
    const auto grant = peek<tables::Grant>(view, order.usage_grant());
    if (!passes_asset(view, order) && (!grant || grant->order() != id)) {
        return "order " + Bytes(id) + " was settled without a grant of its own";
    }
    // escrow_of_orders adds up the payments of a deposit.
    if (!is_paid_whole(order) && !(order.paid().empty() && find_deposit(view, id))) {
        return "the payments of order " + Bytes(id) + " are not its price";
    }
    return std::nullopt;
}

std::optional<std::string> flaw_of_grant(const ReadView& view, ByteView id,
                                         const wire::GrantRecord& grant) {
    if (grant.order().empty()) {
        return std::nullopt;
    }
    const auto order = peek<tables::Order>(view, grant.order());
    if (!order || order->usage_grant() != id) {
        return "grant " + Bytes(id) + " is a second one of order " + grant.order();
    }
    return std::nullopt;
}

class OneSettlement final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "one_settlement"; }

    void visit(ByteView key, const SharedValue& before, const SharedValue& after) override {
        if (is_record(key, "order")) {
            visit_order(key, before, after);
        } else if (is_record(key, "grant") && after && !before) {
            made_.push_back(id_in(key));
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& view) override {
        if (breach_) {
            return breach_;
        }
        for (const ByteView id : settled_) {
            const auto order = peek_existing<tables::Order>(view, id);
            if (!std::ranges::binary_search(made_, ByteView(order->usage_grant())) &&
                !passes_asset(view, *order)) {
                return "order " + Bytes(id) + " was settled without a grant of its own";
            }
            if (auto flaw = flaw_of_settled(view, id, *order)) {
                return flaw;
            }
        }
        for (const ByteView id : made_) {
            const auto grant = peek_existing<tables::Grant>(view, id);
            if (auto flaw = flaw_of_grant(view, id, *grant)) {
                return flaw;
            }
        }
        return std::nullopt;
    }

  private:
    void visit_order(ByteView key, const SharedValue& before, const SharedValue& after) {
        const ByteView id = id_in(key);
        if (!after) {
            breach_ = "order " + Bytes(id) + " was deleted";
            return;
        }
        const auto is = record_in<wire::OrderRecord>(after);
        const auto was = record_in<wire::OrderRecord>(before);
        const bool was_closed = was->status() == wire::SETTLED || was->status() == wire::REFUNDED;
        if (was_closed && closed_part(*was) != closed_part(*is)) {
            breach_ = "order " + Bytes(id) + " changed after it was closed";
        } else if (is->status() == wire::SETTLED && !was_closed) {
            settled_.push_back(id);
        } else if (is->status() != wire::SETTLED && was_paid_out(*is)) {
            breach_ = "order " + Bytes(id) + " was paid out without being settled";
        }
    }

    std::vector<ByteView> settled_;
    std::vector<ByteView> made_;  // grants
    std::optional<std::string> breach_;
};

}  // namespace

std::unique_ptr<Invariant> make_one_settlement() { return std::make_unique<OneSettlement>(); }

// A state has no past: that nothing changed after settlement shows in what belongs together.
MaybeFlaw whole_one_settlement(const WholeState& state) {
    const auto at = [](const Bytes& key, std::optional<std::string> what) {
        return what ? MaybeFlaw(Flaw{key, *std::move(what)}) : std::nullopt;
    };
    MaybeFlaw flaw = walk_records<wire::OrderRecord>(
        state, "order/",
        [&](const Bytes& key, const Bytes& id, const wire::OrderRecord& order) -> MaybeFlaw {
            if (order.status() == wire::SETTLED) {
                return at(key, flaw_of_settled(state.view, id, order));
            }
            return was_paid_out(order) ? at(key, "was paid out without being settled")
                                       : std::nullopt;
        });
    return flaw ? flaw
                : walk_records<wire::GrantRecord>(
                      state, "grant/",
                      [&](const Bytes& key, const Bytes& id, const wire::GrantRecord& grant) {
                          return at(key, flaw_of_grant(state.view, id, grant));
                      });
}

}  // namespace sanquan::contracts
