#include "node/gateway/views/market/order_view.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/delivery/dated_plan.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/price_hold.h"
#include "contracts/market/orders/refunds.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/vat.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/split.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/assets/grant_terms.h"
#include "node/gateway/views/market/hearing_view.h"
#include "node/gateway/views/market/open_end.h"
#include "node/gateway/views/market/sealed_view.h"
#include "node/reports/remedies.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

json::object hold_json(const contracts::PriceHold& hold, TimeMs now) {
    json::object shown{{"asset", hold.asset},
                       {"then", hold.is_upheld ? "BUYER_REFUNDED" : "SELLER_PAID"}};
    if (hold.until.value == contracts::kUntilDecided) {
        shown["then"] = "DECISION_AWAITED";
    } else if (hold.until >= now) {
        shown["until_ms"] = std::to_string(hold.until.value);
    }
    return shown;
}

json::object ordered_licence_json(const ReadView& view, const contracts::Context& now,
                                  const wire::OrderRecord& order) {
    const contracts::HeldGrant licence =
        contracts::describe_grant(view, now.block(), order.usage_grant());
    json::object shown{{"state", text(licence.state)},
                       {"paid", contracts::is_paid(view, now, order)}};
    add_end("until_ms", TimeMs{licence.until_ms}, shown);
    add_gained_time(licence, shown);
    return shown;
}

json::array remedies_json(const ReadView& view, const contracts::Context& now,
                          const wire::OrderRecord& order) {
    json::array shown;
    for (const reports::Remedy& remedy : reports::remedies_for(view, now, order)) {
        shown.push_back(json::object{{"kind", remedy.kind}, {"command", remedy.command}});
    }
    return shown;
}

// What the seller's side has refunded beyond the rulings so far. The deposit repays that before the buyer gets more.
Amount refunded_ahead(const ReadView& view, const wire::OrderRecord& order,
                      const wire::DepositRecord& deposit) {
    const auto account = contracts::or_blank(contracts::find_account(view, order.id()));
    if (!contracts::has_span(view, order.id())) {
        return contracts::amount_of(account->prepaid());
    }
    const Amount had = *contracts::amount_of(deposit.refunded())
                            .plus(contracts::refunded_by_seller(view, order.id()));
    return contracts::excess_of(had, contracts::amount_of(account->awarded()));
}

// A ruling before the settlement lowers the order's price, and the dispute keeps the first one.
Amount price_as_ordered(const ReadView& view, const wire::OrderRecord& order) {
    const auto dispute = contracts::peek<wire::DisputeRecord>(view, keys::dispute(order.id()));
    return std::max(contracts::amount_of(order.price()),
                    contracts::amount_of(contracts::or_blank(dispute)->price()));
}

// An end that waits for a decision is left out.
void add_week_and_deadlines(const ReadView& view, const contracts::Context& now,
                            const wire::OrderRecord& order, json::object& shown) {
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
                            const wire::OrderRecord& order, json::object& shown) {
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

// The schema OrderAccount, for every kind of order and every rules version.
json::object order_account_json(const ReadView& view, const contracts::Context& now,
                                const wire::OrderRecord& order) {
    const Amount price = price_as_ordered(view, order);
    const Amount unreturned =
        order.status() == wire::REFUNDED ? Amount() : contracts::refundable(view, order);
    const auto escrow = contracts::peek<wire::EscrowRecord>(view, keys::escrow(order.id()));
    const Amount held =
        std::min(unreturned, contracts::amount_of(contracts::or_blank(escrow)->money()));
    const Amount paid_out = contracts::excess_of(unreturned, held);
    json::object shown;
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

}  // namespace

json::object deposit_json(const ReadView& view, const contracts::Context& now,
                          const wire::OrderRecord& order) {
    const auto deposit = contracts::find_deposit(view, order.id());
    json::object shown = to_json(*deposit);
    shown["order"] = order.id();
    shown["asset"] = order.asset();
    shown["listing"] = order.listing();
    shown["rest"] = to_json(
        contracts::make_money(order.price().currency(), contracts::rest_of_deposit(*deposit)));
    shown["subscription"] = contracts::plan_of(view, order.listing())->plan().subscription();
    const bool is_running = contracts::is_running(deposit->status());
    shown["due"] = to_json(contracts::make_money(
        order.price().currency(), is_running ? contracts::months_due(view, now, order) : Amount()));
    if (is_running) {
        const contracts::DepositOutcome fate = deposit_fate(view, now, order);
        add_end("term_ends_ms", deposit_term_end(view, now, order), shown);
        add_end("settle_after_ms", fate.after, shown);
        shown["refund_basis_points"] = fate.refund_basis_points;
        shown["returning"] = to_json(contracts::make_money(
            order.price().currency(), contracts::missed_price(view, now, order)));
        shown["refunded_ahead"] = to_json(
            contracts::make_money(order.price().currency(), refunded_ahead(view, order, *deposit)));
        shown["ripe"] = now.time > fate.after;
    }
    return shown;
}

void add_order_details(const ReadView& view, const contracts::Context& now,
                       const wire::OrderRecord& order, json::object& body) {
    const std::string host = contracts::has_hosted(view, order.exchange(), order)
                                 ? order.exchange()
                                 : contracts::host_of(view, now, order.seller(), order.asset());
    if (!host.empty()) {
        body["host"] = host;
    }
    body["account"] = order_account_json(view, now, order);
    if (contracts::find_deposit(view, order.id())) {
        body["deposit"] = deposit_json(view, now, order);
    }
    if (const auto sale =
            contracts::peek<wire::OwnershipOrderRecord>(view, keys::order_sale(order.id()))) {
        body["sale"] = to_json(*sale);
    }
    if (const auto place = contracts::peek<wire::HoldingRecord>(view, keys::holding(order.id()))) {
        body["holding"] = to_json(*place);
    }
    if (const auto refund = contracts::peek<wire::RefundRecord>(view, keys::refund(order.id()))) {
        body["refund"] = to_json(*refund);
    }
    if (order.status() == wire::SETTLED && now.has(contracts::Change::kSellersRefund)) {
        body["refundable"] = to_json(
            contracts::make_money(order.price().currency(), contracts::refundable(view, order)));
    }
}

json::object order_answer(const ReadView& view, const contracts::Context& now,
                          const wire::OrderRecord& order) {
    json::object body;
    body["order"] = to_json(order);
    add_hearing(view, now, order, body);
    add_seal(contracts::find_seal(view, order.id()), body);
    if (const auto asset = contracts::peek<wire::AssetRecord>(view, keys::asset(order.asset()))) {
        body["ordered_content"] = to_hex(contracts::ordered_content(view, order, *asset));
    }
    if ((now.has(contracts::Change::kPeriodsKept) && order.status() == wire::DELIVERED) ||
        contracts::deposit_status(view, order.id()) == wire::DEPOSIT_OPEN) {
        add_end("complaint_deadline_ms", complaint_deadline(view, now, order), body);
    }
    if (const auto hold = price_hold(view, now, order)) {
        body["hold"] = hold_json(*hold, now.time);
    }
    add_order_details(view, now, order, body);
    if (now.has(contracts::Change::kLicencesRegainLostTime) && !order.usage_grant().empty()) {
        body["licence"] = ordered_licence_json(view, now, order);
    }
    if (now.has(contracts::Change::kComplaintsReferable)) {
        body["remedies"] = remedies_json(view, now, order);
    }
    return body;
}

}  // namespace sanquan::node
