#include "node/gateway/views/market/payments.h"

#include <boost/json/object.hpp>

#include "contracts/core/records.h"
#include "contracts/money/deposit_records.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kPage = 100;

json::object head_of(const HistoryEntry& entry, const char* kind) {
    return {{"kind", kind},
            {"transaction_id", entry.transaction->id.hex()},
            {"height", std::to_string(entry.place.height.value)},
            {"time_ms", std::to_string(entry.time.value)}};
}

// The order that the operation settled, with what each party of the split was paid.
Result<std::optional<wire::OrderRecord>> settled_order(const LedgerService& ledger,
                                                       const wire::Operation& operation) {
    const auto bytes = ledger.state().view->get(keys::order(operation.settle_order().order()));
    if (!bytes) {
        return std::optional<wire::OrderRecord>();
    }
    SANQUAN_TRY_ASSIGN(auto order, decode<wire::OrderRecord>(*bytes, limits::kStateValueBytesMax));
    return std::optional(std::move(order));
}

// The payment that `operation`, which the entry did, made for `asset`, if it is one that the viewer may see.
Result<std::optional<json::object>> payment(const LedgerService& ledger, const HistoryEntry& entry,
                                            const wire::Operation& operation,
                                            const std::string& asset, bool sees_all,
                                            const Viewer& viewer) {
    const auto sale = [&](const auto& trade, const char* kind) -> std::optional<json::object> {
        if (trade.asset() != asset || (!sees_all && !names(trade, viewer.organisation))) {
            return std::nullopt;
        }
        json::object shown = head_of(entry, kind);
        shown["payer"] = trade.buyer();
        shown["payee"] = trade.seller();
        shown["price"] = to_json(trade.price());
        return shown;
    };
    if (operation.has_trade_ownership()) {
        return sale(operation.trade_ownership(), "trade_ownership");
    }
    if (operation.has_transfer_shares()) {
        return sale(operation.transfer_shares(), "transfer_shares");
    }
    if (operation.has_settle_order()) {
        SANQUAN_TRY_ASSIGN(const auto order, settled_order(ledger, operation));
        if (order && order->asset() == asset && (sees_all || names(*order, viewer.organisation))) {
            json::object shown = head_of(entry, "settle_order");
            shown["order"] = order->id();
            shown["payer"] = order->buyer();
            shown["price"] = to_json(order->price());
            shown["usage_grant"] = order->usage_grant();
            json::array paid;
            const auto deposit = contracts::find_deposit(*ledger.state().view, order->id());
            if (deposit) {
                shown["deposit_status"] = wire::DepositStatus_Name(deposit->status());
            }
            for (const auto& part : deposit ? deposit->paid() : order->paid()) {
                paid.push_back(to_json(part));
            }
            shown["paid"] = std::move(paid);
            if (const auto refund = contracts::peek<wire::RefundRecord>(
                    *ledger.state().view, keys::refund(order->id()))) {
                shown["refund"] = to_json(*refund);
            }
            return std::optional(std::move(shown));
        }
    }
    return std::optional<json::object>();
}

}  // namespace

Result<Payments> payments_of(PaymentSearch& search, HistoryIndex& history, const std::string& asset,
                             bool sees_all, const Viewer& viewer) {
    Payments payments;
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(const auto page,
                           history.find(asset, cursor, kPage, HistoryList::kPayments));
        payments.left_off = page.indexed_from.value > 1 || page.indexed_to < search.to;
        for (const auto& place : page.places) {
            if (place.height > search.to) {
                return payments;
            }
            if (search.is_over()) {
                payments.left_off = true;
                return payments;
            }
            --search.operations_left;
            SANQUAN_TRY_ASSIGN(const auto entry, search.reader.load(place));
            const auto done = payments_in(*search.ledger.state().view, entry.operation(),
                                          entry.outcome().value_or(wire::OperationResult()));
            for (const auto& operation : done) {
                SANQUAN_TRY_ASSIGN(
                    auto shown, payment(search.ledger, entry, operation, asset, sees_all, viewer));
                if (shown) {
                    payments.list.push_back(std::move(*shown));
                }
            }
        }
        cursor = page.next_cursor;
    } while (!cursor.empty());
    return payments;
}

}  // namespace sanquan::node
