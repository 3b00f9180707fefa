#include "tests/referee/judge/ending.h"

#include <algorithm>

namespace sanquan::referee {
namespace {

constexpr int kPublishingRounds = 16;
// Every deadline for a complaint has passed by then.
constexpr Ms kPatience = 200 * kOneDay;
constexpr Ms kLongestWait = 1'024 * kOneDay;
// Seven terms of a year are over by then.
constexpr Ms kLongestEnding = 4 * kLongestWait;

}  // namespace

void note_decision_owed(const Act& act, std::vector<Act>& decisions) {
    const wire::Operation& operation = act.operation;
    const auto dismiss = [&](const std::string& asset, const std::string& objector) {
        decisions.push_back(
            make_act("", "resolve_objection { asset: '%' objector: '%' reason: 'Heard.' }",
                     {asset, objector}));
    };
    if (operation.has_object_to_asset()) {
        dismiss(operation.object_to_asset().asset(), act.sender);
    } else if (operation.has_appeal_objection()) {
        dismiss(operation.appeal_objection().asset(), operation.appeal_objection().objector());
    } else if (operation.has_appeal_stop()) {
        decisions.push_back(make_act("", "decide_stop { subject: '%' reason: 'Heard.' }",
                                     {operation.appeal_stop().subject()}));
    }
}

bool Ending::attempt(const Act& act) {
    if (act.signers.contains(silent_)) {
        return false;
    }
    const Event event = watch_.send(act);
    if (event.receipt) {
        watch_.look(event);
    }
    return static_cast<bool>(event.receipt);
}

bool Ending::attempt_by_any(const Names& senders, Act act) {
    Names cosigners = act.signers;
    cosigners.erase("");
    return std::ranges::any_of(senders, [&](const std::string& sender) {
        act.sender = sender;
        act.signers = cosigners;
        act.signers.insert(sender);
        return attempt(act);
    });
}

void Ending::publish(const std::string& code) {
    const Asset& asset = watch_.minutes.assets.at(code);
    std::string content = "ending " + std::to_string(++published_);
    content.resize(32, '.');
    Act act = make_act(asset.owners.begin()->first,
                       "record_collection { asset: '%' content: '%' edition { size: 900 } }",
                       {code, content});
    for (const auto& [owner, part] : asset.owners) {
        act.signers.insert(owner);
    }
    if (attempt(act)) {
        approve_editions(code, asset.editions.rbegin()->first);
    }
}

void Ending::approve_editions(const std::string& code, std::uint32_t first) {
    for (const auto& [number, edition] : watch_.minutes.assets.at(code).editions) {
        for (const std::string& office : watch_.cast.offices) {
            if (number >= first && (edition.is_waiting || edition.may_wait)) {
                attempt(make_act(office,
                                 "change_edition { asset: '%' edition: % change: APPROVE_EDITION }",
                                 {code, std::to_string(number)}));
            }
        }
    }
}

// Returns the time until the next edition is due, or kNever.
Ms Ending::keep_promises() {
    Names series;
    Ms next = kNever;
    for (const auto& [id, deal] : watch_.minutes.deals) {
        if (deal.is_periodic() && deal.settled != kNever && !deal.is_undone &&
            watch_.now() < std::min(deal.availability.until, deal.span_from + 2 * deal.term())) {
            series.insert(deal.asset());
            next = std::min(next, deal.frequency.length);
        }
    }
    for (const std::string& code : series) {
        publish(code);
    }
    return next;
}

// The buyer complains if it still can. An office, or else a panel of offices, finds for it.
void Ending::hear(const Deal& deal) {
    const Names& offices = watch_.cast.offices;
    if (!deal.availability.is_open() && deal.availability.until > watch_.now()) {
        attempt(make_act(deal.buyer, "complain { order: '%' reason: 'Refused.' evidence: # }",
                         {deal.id}));
    }
    if (deal.hearing.since == kNever ||
        attempt_by_any(
            offices, make_act("", "resolve_complaint { order: '%' refund: true reason: 'Heard.' }",
                              {deal.id}))) {
        return;
    }
    std::vector<std::string> seats;
    std::ranges::set_difference(offices, deal.hearing.judges, std::back_inserter(seats));
    for (std::size_t i = 0; i + 2 < seats.size(); ++i) {
        if (attempt_by_any(offices, make_act("",
                                             "make_statement { form: 'dispute-panel' subject: "
                                             "'order/%' addressees: ['%', '%', '%'] }",
                                             {deal.id, seats[i], seats[i + 1], seats[i + 2]}))) {
            break;
        }
    }
    for (const std::string& office : offices) {
        attempt(make_act(office,
                         "make_statement { form: 'dispute-opinion' subject: 'order/%' evidence: # "
                         "values { name: 'refund_basis_points' value: '10000' } }",
                         {deal.id}));
    }
}

void Ending::wind_up(const Deal& deal, bool is_overdue) {
    const Names parties{deal.buyer, deal.seller, deal.terms->exchange()};
    // An office may take months over an edition.
    if (is_overdue && deal.is_subscription()) {
        approve_editions(deal.asset(), 1);
    }
    if (is_overdue && (deal.hearing.since != kNever || !deal.availability.is_open())) {
        hear(deal);
    }
    if (deal.settled == kNever) {
        Act acceptance = make_act(deal.buyer, "accept_delivery { order: '%' }", {deal.id});
        acceptance.operation.mutable_accept_delivery()->set_received(deal.content);
        if (deal.availability.is_open()) {
            attempt(acceptance);
        }
        if (!attempt_by_any(parties, make_act("", "settle_order { order: '%' }", {deal.id}))) {
            attempt_by_any(parties, make_act("", "cancel_order { order: '%' }", {deal.id}));
        }
        return;
    }
    for (const auto& [id, meter] : watch_.minutes.meters) {
        if (meter.deal == deal.id && !meter.is_closed) {
            attempt_by_any(parties, make_act("", "close_meter { meter: '%' }", {id}));
        }
    }
    attempt_by_any(parties, make_act("", "settle_deposit { order: '%' }", {deal.id}));
}

void Ending::play(const std::vector<Act>& decisions) {
    for (const Act& decision : decisions) {
        attempt_by_any(watch_.cast.offices, decision);
    }
    const Ms began = watch_.now();
    const auto wind_up_all = [&] {
        bool goes_on = false;
        for (const auto& [id, deal] : watch_.minutes.deals) {
            if (deal.held() != 0) {
                wind_up(deal, watch_.now() > began + kPatience);
            }
            goes_on |=
                deal.held() != 0 || (silent_.empty() && deal.availability.until > watch_.now() &&
                                     watch_.now() < began + kLongestWait);
        }
        return goes_on;
    };
    wind_up_all();
    for (int round = 0; silent_.empty() && round < kPublishingRounds; ++round) {
        const Ms next = keep_promises();
        if (next == kNever) {
            break;
        }
        watch_.wait(next);
    }
    for (Ms step = kOneDay; wind_up_all() && watch_.now() < began + kLongestEnding; step *= 4) {
        watch_.wait(std::min(step, kLongestWait));
        wind_up_all();
    }
}

}  // namespace sanquan::referee
