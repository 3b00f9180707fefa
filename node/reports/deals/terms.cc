// Reads the deal behind one row of the journal.
#include <algorithm>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/orders/holding.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/vat.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/meter_keys.h"
#include "node/reports/deals/deals.h"
#include "node/reports/deals/parts.h"

namespace sanquan::deals {
namespace {

using accounting::sum_of;
using contracts::or_blank;
using contracts::peek;
using journal::Kind;

void set_agreed(const std::string& currency, Amount price, Deal& deal) {
    deal.currency = price.is_zero() ? "" : currency;
    deal.hides_price = !contracts::is_bookable(price);
    deal.agreed = deal.hides_price ? 0 : sum_of(price);
}

Way way_of(const ReadView& state, const wire::OrderRecord& order) {
    if (contracts::sells_ownership(order)) {
        return Way::kOwnership;
    }
    const auto plan = contracts::plan_of(state, order.listing());
    if (plan->plan().trial()) {
        return Way::kTrial;
    }
    if (contracts::exists(state, keys::call_offer(order.listing()))) {
        return Way::kCalls;
    }
    if (plan->plan().subscription()) {
        return Way::kSubscription;
    }
    return contracts::exists(state, keys::order_agreement(order.id())) ? Way::kAgreement
                                                                       : Way::kLicence;
}

void read_term(const ReadView& state, const contracts::Context& now, Deal& deal) {
    const auto chain = contracts::term_chain(state, deal.grant);
    const wire::GrantRecord& grant = *chain.front().record;
    deal.from.value = std::max({grant.valid_from_ms(), grant.granted_ms(),
                                contracts::holding_record(state, deal.order)->begins_ms()});
    deal.until.value =
        std::max(grant.valid_until_ms(), contracts::running_term(state, now, deal.grant).until);
    deal.standing = now.time < deal.until ? Standing::kRunning : Standing::kEnded;
    const contracts::Verdict verdict = contracts::chain_in_force(state, now, chain);
    if (verdict.passed()) {
        return;
    }
    const bool lost_parent = verdict.refusal().code == Code::kParentGrantEnded;
    if (lost_parent || verdict.refusal().code == Code::kFranchiseRequired) {
        deal.standing = Standing::kEnded;
    }
    for (const contracts::GrantLink& link : chain) {
        if (link.record->revoked_ms() != 0 && (lost_parent || link.id == deal.grant)) {
            deal.revoked.value = link.record->revoked_ms();
            deal.standing = Standing::kRevoked;
            return;
        }
    }
}

void read_order(const wire::OrderRecord& order, Deal& deal) {
    deal.id = deal.order = order.id();
    deal.time.value = order.placed_ms();
    deal.asset = order.asset();
    deal.seller = order.seller();
    deal.buyer = order.buyer();
    deal.exchange = order.exchange();
    deal.listing = order.listing();
    deal.grant = order.usage_grant();
    set_agreed(order.price().currency(), contracts::amount_of(order.price()), deal);
}

void read_offer_and_standing(const ReadView& state, const wire::OrderRecord& order, Deal& deal) {
    deal.way = way_of(state, order);
    if (const auto listing = peek<wire::ListingRecord>(state, keys::listing(deal.listing))) {
        const wire::Money& price = listing->terms().price();
        if ((deal.currency.empty() || deal.currency == price.currency()) &&
            contracts::is_bookable(contracts::amount_of(price))) {
            deal.currency = price.currency();
            deal.listed = sum_of(contracts::amount_of(price));
        }
    }
    if (deal.grant.empty() &&
        (order.status() == wire::SETTLED || order.status() == wire::REFUNDED)) {
        deal.standing = order.status() == wire::SETTLED ? Standing::kDone : Standing::kCancelled;
    }
    if (order.status() == wire::COMPLAINED ||
        contracts::deposit_status(state, deal.order) == wire::DEPOSIT_DISPUTED) {
        deal.standing = Standing::kDisputed;
    }
}

// The turnover of an order with a price follows from the order's own record.
bool order_suffices(const Deal& deal, Detail detail) {
    return detail == Detail::kTurnover && !deal.order.empty() && deal.agreed > 0;
}

std::optional<Deal> terms_of(const ReadView& state, const journal::Row& row, Detail detail) {
    Deal deal;
    deal.asset = row.asset;
    deal.seller = row.seller;
    deal.buyer = row.buyer;
    const std::string id = accounting::order_behind(state, row);
    if (const auto order = id.empty() ? nullptr : peek<wire::OrderRecord>(state, keys::order(id))) {
        read_order(*order, deal);
        if (!order_suffices(deal, detail)) {
            read_offer_and_standing(state, *order, deal);
        }
    } else if (row.kind == Kind::kSale || row.kind == Kind::kShares) {
        deal.id = id_of(row.place);
        deal.way = row.kind == Kind::kSale ? Way::kOwnership : Way::kShares;
        deal.standing = Standing::kDone;
        deal.time = row.time;
        set_agreed(row.currency, row.amount.value_or(Amount()), deal);
    } else if (const auto grant = peek<wire::GrantRecord>(state, keys::grant(row.subject))) {
        deal.id = deal.grant = row.subject;
        deal.way = grant->right() == wire::USAGE ? Way::kGrant : Way::kOperation;
        deal.time.value = grant->granted_ms();
    } else if (row.is_trade()) {
        deal.id = id_of(row.place);
    } else {
        return std::nullopt;
    }
    deal.sector = deal.asset == row.asset ? row.sector : std::string(sector_of(deal.asset));
    if (!order_suffices(deal, detail) && contracts::exists(state, keys::derivation(deal.asset))) {
        std::set<std::string> sources;
        for (const contracts::RoyaltySource& source :
             contracts::royalty_sources_of(state, deal.asset, "")) {
            sources.insert(source.asset);
        }
        deal.sources.assign(sources.begin(), sources.end());
    }
    return deal;
}

// What leaves the balances enters escrow, and the buyer provides both that and what the payees get.
Sums sums_of(const journal::Row& row, Sum earned) {
    Sums sums{.gross = std::max<Sum>(earned, 0), .refunded = std::max<Sum>(-earned, 0)};
    for (const journal::Movement& moved : row.movements) {
        sums.held += moved.is_debit ? sum_of(moved.amount) : -sum_of(moved.amount);
    }
    sums.paid = std::max<Sum>(sums.held + earned, 0);
    sums.returned = sums.paid - sums.held - earned;
    return sums;
}

bool is_step(const journal::Row& row) {
    return row.is_trade() || row.kind == Kind::kOrder || row.kind == Kind::kGrant ||
           row.kind == Kind::kShares || row.kind == Kind::kRefund ||
           (!row.movements.empty() && std::ranges::count(step_kinds(), row.kind) > 0);
}

}  // namespace

std::vector<Kind> step_kinds() {
    return {Kind::kSale,  Kind::kSettlement, Kind::kPaidUse, Kind::kOrder,     Kind::kRefund,
            Kind::kGrant, Kind::kShares,     Kind::kMeter,   Kind::kComplaint, Kind::kCounterEntry};
}

std::string continued_deal(const ReadView& state, const journal::Row& row) {
    if (row.subject.empty() || row.kind == Kind::kOrder || row.kind == Kind::kGrant ||
        !is_step(row)) {
        return {};
    }
    const std::string order = accounting::order_behind(state, row);
    return order.empty() && row.subject.starts_with("G-") ? row.subject : order;
}

void add_term(const ReadView& state, const contracts::Context& now, Deal& deal) {
    if (deal.grant.empty()) {
        return;
    }
    const bool is_disputed = deal.standing == Standing::kDisputed;
    read_term(state, now, deal);
    if (is_disputed) {
        deal.standing = Standing::kDisputed;
    }
}

std::optional<Deal> deal_of(const ReadView& state, const contracts::Context& now,
                            const journal::Row& row, Detail detail) {
    std::optional<Deal> deal = is_step(row) ? terms_of(state, row, detail) : std::nullopt;
    if (!deal) {
        return deal;
    }
    if (detail == Detail::kWhole) {
        add_term(state, now, *deal);
    }
    Step step{row.place, row.time, row.kind, row.currency, row.is_trade()};
    step.is_of_order = !deal->order.empty() && row.subject == deal->order;
    // One absurd price must not make everybody's reports fail.
    const auto payment = accounting::payment_of(state, row);
    if (payment &&
        std::ranges::all_of(row.movements, contracts::is_bookable, &journal::Movement::amount)) {
        step.sums = sums_of(row, payment->gross);
        if (!order_suffices(*deal, detail)) {
            step.parts = parts_paid(state, now, *deal, *payment);
        }
    } else {
        step.is_too_large = true;
        step.sums.gross = step.sums.paid =
            row.is_trade() ? sum_of(row.amount.value_or(Amount())) : 0;
    }
    deal->steps.push_back(std::move(step));
    return deal;
}

}  // namespace sanquan::deals
