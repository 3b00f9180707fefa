#include "node/gateway/views/market/order_account_view.h"

#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/dated_plan.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/refunds.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/vat.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

// A ruling before the settlement lowers the order's price, and the dispute keeps the first one.
Amount price_as_ordered(const ReadView& view, const wire::OrderRecord& order) {
    const auto dispute = contracts::peek<wire::DisputeRecord>(view, keys::dispute(order.id()));
    return std::max(contracts::amount_of(order.price()),
                    contracts::amount_of(contracts::or_blank(dispute)->price()));
}

// An end that waits for a decision is left out.
void add_week_and_deadlines(const ReadView& view, const contracts::Context& now,
                            const wire::OrderRecord& order, boost::json::object& shown) {
    const auto add = [&](const char* name, std::uint64_t ms) {
        if (ms != contracts::kUntilDecided) {
            shown[name] = std::to_string(ms);
        }
    };
    const auto account = contracts::find_account(view, order.id());
    const TimeMs last{std::max<std::uint64_t>(contracts::owed_dates(*account).until, 1) - 1};
    add("week_ms", account->week_ms());
    add("record_by_ms", contracts::DatedPlan(view, now, order).deadline(view, last));
    if (contracts::deposit_status(view, order.id()) == wire::DEPOSIT_OPEN) {
        add("downloads_until_ms", contracts::deposit_complaints_end(view, now, order).value);
    }
}

// Returns what a settled subscription has earned.
Amount add_span_and_periods(const ReadView& view, const contracts::Context& now,
                            const wire::OrderRecord& order, boost::json::object& shown) {
    const auto account = contracts::find_account(view, order.id());
    shown["from_ms"] = std::to_string(account->from_ms());
    if (order.status() != wire::SETTLED) {
        shown["until_ms"] = std::to_string(account->until_ms());
        return {};
    }
    const std::uint64_t revoked =
        contracts::peek_existing<wire::GrantRecord>(view, keys::grant(order.usage_grant()))
            ->revoked_ms();
    const TimeMs ended{revoked == 0 ? contracts::kUntilDecided : revoked};
    shown["until_ms"] =
        std::to_string(std::clamp(ended.value, account->from_ms(), account->until_ms()));
    if (revoked == 0 && contracts::follows_dates(view, order.id())) {
        add_week_and_deadlines(view, now, order, shown);
    }
    const contracts::Reckoning reckoning = contracts::reckon(view, now, order, ended);
    if (reckoning.periods_owed != 0) {
        shown["periods_owed"] = reckoning.periods_owed;
        shown["periods_obtained"] = reckoning.periods_obtained;
        shown["periods_missed"] = revoked == 0 ? reckoning.periods_missed : 0;
    }
    return reckoning.earned;
}

}  // namespace

boost::json::object order_account_json(const ReadView& view, const contracts::Context& now,
                                       const wire::OrderRecord& order) {
    const Amount price = price_as_ordered(view, order);
    const Amount unreturned =
        order.status() == wire::REFUNDED ? Amount() : contracts::refundable(view, order);
    const auto escrow = contracts::peek<wire::EscrowRecord>(view, keys::escrow(order.id()));
    const Amount held =
        std::min(unreturned, contracts::amount_of(contracts::or_blank(escrow)->money()));
    const Amount paid_out = contracts::excess_of(unreturned, held);
    boost::json::object shown;
    const Amount earned = contracts::has_span(view, order.id()) && order.status() != wire::REFUNDED
                              ? add_span_and_periods(view, now, order, shown)
                              : *paid_out.plus(contracts::months_due(view, now, order));
    const auto add = [&](const char* name, Amount amount) {
        shown[name] = to_json(contracts::make_money(order.price().currency(), amount));
    };
    add("price", price);
    add("earned", std::clamp(earned, paid_out, unreturned));
    add("paid_out", paid_out);
    add("returned", contracts::excess_of(price, unreturned));
    add("held", held);
    add("returning", contracts::missed_price(view, now, order));
    if (const auto vat =
            contracts::vat_before(view, order.listing(), contracts::priced_at(view, order))) {
        shown["vat"] = to_json(*vat);
    }
    return shown;
}

}  // namespace sanquan::node
