// Whose turn it is in listings, negotiations and orders.
#include <algorithm>
#include <optional>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/rows.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/market/meters/meters.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/price_hold.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/deposit_records.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/census.h"
#include "node/reports/listing_ends.h"
#include "node/reports/purchase_advice.h"

namespace sanquan::reports {
namespace {

void add_listing(Agenda& agenda, const std::string& id, const wire::ListingRecord& listing) {
    if (!is_on_offer(agenda, listing)) {
        return;
    }
    const auto& terms = listing.terms();
    const Item item{keys::listing(id),      id, terms.asset(),
                    terms.valid_until_ms(), {}, terms.price()};
    if (agenda.has_holdings()) {
        agenda.notes.offers[terms.asset()].push_back(id);
    }
    if (listing.status() == wire::COMPLIANCE_CHECK) {
        Item check = item;
        if (contracts::policy_applies(agenda.state, agenda.source.context.height)) {
            check.deadline_ms = std::min(
                item.deadline_ms, office_deadline(agenda.source, listing.created_ms()).value);
        }
        agenda.add(Duty::kApprove, terms.exchange(), check);
        const std::string& supervisor = agenda.governance.informatisation_authority();
        if (replaces_silent_exchange(agenda.state, agenda.as(supervisor), listing)) {
            agenda.add(Duty::kApprove, supervisor, check);
        }
    } else if (agenda.ends_soon(terms.valid_until_ms())) {
        agenda.notes.ending.push_back(id);
    }
}

void add_negotiation(Agenda& agenda, const std::string& id,
                     const wire::NegotiationRecord& negotiation) {
    struct Turn {
        wire::NegotiationState state;
        bool is_providers;
        const char* message;
    };
    static constexpr Turn kTurns[] = {{wire::REQUESTED, true, "AGREE"},
                                      {wire::OFFERED, false, "ACCEPT"},
                                      {wire::ACCEPTED, true, "AGREE"},
                                      {wire::AGREED, false, "VERIFY"},
                                      {wire::VERIFIED, true, "CONCLUDE"}};
    const auto* turn = std::ranges::find(kTurns, negotiation.state(), &Turn::state);
    if (turn == std::end(kTurns)) {
        add_agreed_price(agenda, id, negotiation);
        return;
    }
    const auto listing = contracts::find_listing(agenda.state, negotiation.listing()).record;
    if (is_on_offer(agenda, listing)) {
        agenda.add(
            Duty::kNegotiate, turn->is_providers ? negotiation.provider() : negotiation.consumer(),
            {keys::negotiation(id), id, listing.terms().asset(), listing.terms().valid_until_ms(),
             "--listing " + listing.id() + " --message " + turn->message, negotiation.price()});
    }
}

// Adds the step that a sealed order waits for in place of a plain delivery or acceptance. False if it waits for none.
bool add_sealed_step(Agenda& agenda, const wire::OrderRecord& order, TimeMs complaint_ends) {
    // `buy LISTING` would order again if this order has a reference of the buyer's choice, or is a renewal.
    const bool names_order = agenda.has_holdings() || contracts::sells_ownership(order);
    Item item{keys::order(order.id()),
              order.id(),
              order.asset(),
              0,
              names_order ? order.id() : order.listing(),
              order.price()};
    const auto add = [&](Duty duty, const std::string& party, std::uint64_t deadline_ms) {
        item.deadline_ms = deadline_ms;
        if (agenda.now_ms <= deadline_ms) {
            agenda.add(duty, party, item);
        }
        return agenda.now_ms <= deadline_ms;
    };
    if (const auto deadline = contracts::release_deadline(agenda.state, order)) {
        return add(Duty::kReleaseKey, order.seller(), deadline->value);
    }
    if (order.status() == wire::FUNDED) {
        return add(Duty::kConfirmCopy, order.buyer(), order.delivery_deadline_ms());
    }
    return order.status() == wire::DELIVERED &&
           add(Duty::kCheckCopy, order.buyer(), complaint_ends.value);
}

// A free order that has lapsed, or a sale whose asset has long been unable to pass.
bool cannot_be_completed(const Agenda& agenda, const wire::OrderRecord& order) {
    const contracts::Context now = agenda.as(order.buyer());
    if (contracts::sells_ownership(order)) {
        return is_overdue_sale(agenda.state, now, order) &&
               may_pass_ownership(agenda.state, now, order).refused();
    }
    return order.status() == wire::FUNDED && require_binding(agenda.state, now, order).refused();
}

void add_order(Agenda& agenda, const std::string& id, const wire::OrderRecord& order) {
    if (order.status() == wire::SETTLED || order.status() == wire::REFUNDED ||
        (agenda.known_tasks != nullptr && agenda.known_tasks->has(keys::order(id)))) {
        return;
    }
    const auto add = [&](Duty duty, const std::set<std::string>& parties,
                         std::uint64_t deadline_ms) {
        for (const std::string& party : parties) {
            agenda.add(duty, party,
                       {keys::order(id), id, order.asset(), deadline_ms, {}, order.price()});
        }
    };
    const contracts::Context& now = agenda.source.context;
    const auto refundable = refundable_after(agenda.state, now, order);
    const bool is_stranded = refundable && now.time > *refundable;
    if (is_stranded) {
        add(Duty::kRefund, {order.buyer()}, refundable->value);
    }
    const auto ruling = pending_ruling(agenda.state, now, order);
    const TimeMs complaint_ends = complaint_deadline(agenda.state, now, order);
    const bool is_sealed = contracts::find_seal(agenda.state, id) != nullptr;
    const bool is_disputed =
        order.status() == wire::COMPLAINED &&
        (ruling ? now.time < ruling->final_from
                : !is_sealed || now.time <= decision_deadline(agenda.state, now, order));
    if (is_disputed) {
        add_complaint_duties(agenda, order);
    } else if (is_stranded || (is_sealed && add_sealed_step(agenda, order, complaint_ends))) {
        return;
    } else if (cannot_be_completed(agenda, order)) {
        add(Duty::kRefund, {order.buyer(), order.seller()}, 0);
    } else if (order.status() == wire::FUNDED && agenda.now_ms <= order.delivery_deadline_ms()) {
        add(Duty::kDeliver, {order.seller()}, order.delivery_deadline_ms());
    } else if (order.status() == wire::FUNDED) {
        add(Duty::kRefund, {order.buyer(), order.seller()}, order.delivery_deadline_ms());
    } else if (order.status() == wire::DELIVERED && agenda.now_ms <= complaint_ends.value) {
        add(Duty::kAccept, {order.buyer()}, complaint_ends.value);
    } else if (require_usable(agenda.state, now, order).passed() &&
               !price_hold(agenda.state, now, order) &&
               !active_freeze(agenda.state, now, keys::asset(order.asset()))) {
        const bool is_sale = contracts::sells_ownership(order);
        if (!is_sale || may_pass_ownership(agenda.state, now, order).passed()) {
            add(is_sale ? Duty::kSettleSale : Duty::kSettle,
                {order.buyer(), order.seller(), order.exchange()}, 0);
        }
    }
}

void add_deposit(Agenda& agenda, const std::string& id, const wire::DepositRecord& deposit) {
    if (!contracts::is_running(deposit.status())) {
        return;
    }
    const contracts::Context& now = agenda.source.context;
    const wire::OrderRecord order = contracts::find_order(agenda.state, id).record;
    Item item{keys::order(id), id, order.asset()};
    item.price =
        contracts::make_money(deposit.price().currency(), contracts::rest_of_deposit(deposit));
    const contracts::DepositOutcome fate = deposit_fate(agenda.state, now, order);
    if (now.time > fate.after) {
        // After the term, the rest can be due as soon as the complaint ends. That is a second task.
        const bool has_second_step = deposit.status() == wire::DEPOSIT_DISPUTED &&
                                     contracts::follows_dates(agenda.state, id) &&
                                     now.time >= deposit_term_end(agenda.state, now, order);
        const Duty duty = has_second_step ? Duty::kEndComplaint : Duty::kSettleDeposit;
        // The end of a complaint also lets the buyer's calls go on.
        if (fate.refund_basis_points > 0 || deposit.status() == wire::DEPOSIT_DISPUTED ||
            !missed_price(agenda.state, now, order).is_zero()) {
            agenda.add(duty, order.buyer(), item);
        }
        if (fate.refund_basis_points < kBasisPointsWhole) {
            agenda.add(duty, contracts::server_of(agenda.state, order), item);
        }
    } else if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        add_complaint_duties(agenda, order);
    } else if (contracts::plan_of(agenda.state, order.listing())->plan().subscription()) {
        // Its buyer is warned when editions fail to come, instead of before the last month is paid.
        if (const Amount due = months_due(agenda.state, now, order); !due.is_zero()) {
            item.price = contracts::make_money(deposit.price().currency(), due);
            agenda.add(Duty::kMonthsDue, contracts::server_of(agenda.state, order), item);
        }
    } else if (fate.refund_basis_points == 0 && agenda.ends_soon(fate.after.value)) {
        // Without the rest, which every claim changes, the item keeps its id and is announced once.
        agenda.add(Duty::kDepositEnds, order.buyer(), {item.key, id, item.asset, fate.after.value});
    }
}

void add_meter(Agenda& agenda, const std::string& id, const wire::MeterRecord& stored) {
    if (stored.status() != wire::METER_OPEN) {
        return;
    }
    const wire::MeterRecord meter = contracts::with_owners_change(agenda.state, stored);
    Item item{keys::meter(id), id, meter.asset()};
    if (meter.has_deposit()) {
        item.price =
            contracts::make_money(meter.deposit().currency(), contracts::rest_of_deposit(meter));
    }
    const bool is_running = agenda.now_ms < meter.until_ms();
    const bool is_used_up = meter.claimed() == meter.calls();
    const auto has_lost_licence = [&] {
        const Code state =
            contracts::describe_grant(agenda.state, agenda.source.context.block(), meter.grant())
                .state;
        return state == Code::kGrantRevoked || state == Code::kGrantExpired ||
               state == Code::kParentGrantEnded;
    };
    if (is_used_up || agenda.now_ms > meter.claim_until_ms() ||
        (is_running && has_lost_licence())) {
        agenda.add(Duty::kCloseMeter, meter.buyer(), item);
    }
    if (!is_running && !is_used_up) {
        item.deadline_ms = meter.claim_until_ms();
        agenda.add(Duty::kClaimMeter, meter.seller(), item);
    }
}

void add_agreement(Agenda& agenda, const std::string& id, const wire::AgreementRecord& agreement) {
    const auto add = [&](Duty duty, const std::string& party, const std::string& detail = {}) {
        agenda.add(duty, party,
                   {keys::agreement(id),
                    id,
                    agreement.licences(0).asset(),
                    agreement.ends_ms(),
                    detail,
                    {}});
    };
    const auto status = contracts::agreement_status(agreement, TimeMs{agenda.now_ms});
    if (status == wire::AGREEMENT_PROPOSED) {
        add(Duty::kAgree, agreement.counterparty());
    }
    if (status != wire::AGREEMENT_IN_FORCE && status != wire::AGREEMENT_SUSPENDED) {
        return;
    }
    const auto& authority = agenda.governance.informatisation_authority();
    for (const wire::BreachClaim& claim : agreement.breaches()) {
        add(Duty::kAccused, claim.accused());
        if (!contracts::is_party_to(agreement, authority)) {
            add(Duty::kBreach, authority, claim.accused());
        }
    }
    if (!agreement.notice_by().empty() || agenda.ends_soon(agreement.ends_ms())) {
        add(Duty::kAgreementEnds, agreement.proposer());
        add(Duty::kAgreementEnds, agreement.counterparty());
    }
}

}  // namespace

bool is_on_offer(const Agenda& agenda, const wire::ListingRecord& listing) {
    return listing.status() != wire::DELISTED && listing.status() != wire::LISTING_REVOKED &&
           agenda.now_ms < listing.terms().valid_until_ms();
}

void add_order_duties(Agenda& agenda, const wire::OrderRecord& order) {
    add_order(agenda, order.id(), order);
}

Status add_market_duties(Agenda& agenda) {
    SANQUAN_TRY(add_each(agenda, "listing/", add_listing));
    for (const std::string& id : agenda.notes.ending) {
        add_listing_end(agenda, *contracts::peek_listing(agenda.state, id).record);
    }
    SANQUAN_TRY(add_each(agenda, "negotiation/", add_negotiation));
    SANQUAN_TRY(add_each(agenda, "agreement/", add_agreement));
    SANQUAN_TRY(add_each(agenda, "meter/", add_meter));
    SANQUAN_TRY(add_each(agenda, "deposit/", add_deposit));
    return add_each(agenda, "order/", add_order);
}

}  // namespace sanquan::reports
