#include "tests/referee/judge/watch.h"

#include <algorithm>
#include <ranges>

#include "tests/referee/judge/plan.h"

namespace sanquan::referee {
namespace {

bool is_watched(const Deal& deal) {
    return deal.delivered != kNever &&
           (deal.settled == kNever ? !deal.is_undone : !deal.buys_title);
}

// These end a right for good, where a stop only suspends it.
bool is_ruling(const wire::Operation& operation) {
    return operation.has_revoke_right() || operation.resolve_objection().upheld() ||
           operation.change_asset_status().change() == wire::CANCEL;
}

void note_bar(const Minutes& minutes, Deal& deal, const Event& event, bool was_open) {
    const wire::Operation& operation = event.act.operation;
    Weeks& weeks = deal.weeks;
    const bool is_revoked =
        !deal.licence.empty() && operation.revoke_right().grant() == deal.licence;
    if (deal.availability.is_open()) {
        weeks.is_barred_by_buyer = false;
        weeks.lost = kNever;
    } else if (event.act.sender == deal.buyer) {
        weeks.is_barred_by_buyer |=
            was_open && deal.settled != kNever && !operation.has_end_hosting();
    } else if (deal.held() != 0 &&
               (is_revoked || (is_ruling(operation) && event.receipt.subject == deal.asset() &&
                               !minutes.revoked.contains(deal.licence)))) {
        weeks.lost = event.time;
    }
}

// A subscription without periods buys a fixed span, which does not wait for the time that an earlier term regains.
Ms time_in_span(const Deal& deal, Ms from, Ms time) {
    if (!deal.is_subscription() || deal.is_periodic()) {
        return 0;
    }
    const Ms until = std::min(from + time, deal.span_from + deal.term());
    return std::max<Ms>(0, until - std::max(from, deal.span_from));
}

// The latest correction of the file that a settled deal has paid for at once, or 0.
std::uint32_t correction_of(const Asset& asset, const Deal& deal) {
    if (!deal.is_paid_at_once() || deal.settled == kNever || deal.inspected.empty()) {
        return 0;
    }
    const std::uint32_t delivered =
        deal.terms->has_plan() ? deal.first_edition : *deal.inspected.begin();
    std::uint32_t latest = 0;
    for (const auto& [number, edition] : asset.editions) {
        if (number > delivered && edition.appeared != kNever &&
            edition.original == asset.editions.at(delivered).original) {
            latest = number;
        }
    }
    return latest;
}

}  // namespace

Event Watch::send(const Act& act) {
    if (balances_.empty()) {
        for (const Names* parties : {&cast.companies, &cast.offices}) {
            for (const std::string& party : *parties) {
                balances_[party] = static_cast<Fen>(ledger.balance(party));
            }
        }
    }
    Event event{act, ledger.send(act), {}, now()};
    if (!event.receipt) {
        return event;
    }
    for (auto& [party, balance] : balances_) {
        if (const Fen flow = static_cast<Fen>(ledger.balance(party)) - balance; flow != 0) {
            event.flows[party] = flow;
            balance += flow;
        }
    }
    for (const Event& step : minutes.steps_of(event)) {
        if (!step.receipt.subject.empty() && !minutes.origins.contains(step.receipt.subject)) {
            minutes.origins[step.receipt.subject] = std::make_shared<Act>(step.act);
        }
        note_assets(minutes, step);
        note_deals(minutes, step);
        if (Deal* deal = minutes.deal_of(step); deal != nullptr && minutes.is_exact) {
            note_account(*deal, step);
        }
    }
    return event;
}

// A new owner has taken the seller's place if the ledger answers it. A buyer is always answered, which proves nothing.
std::vector<std::string> Watch::sellers_of(const Deal& deal) const {
    if (!deal.is_subscription() || deal.server == deal.seller) {
        return {deal.seller};
    }
    if (deal.server == deal.buyer) {
        return {deal.seller, deal.buyer};
    }
    const bool is_answered =
        minutes.is_exact ||
        ledger.access({.server = deal.server, .order = deal.id}).code != Code::kAccessUnknown;
    return {is_answered ? deal.server : deal.seller};
}

// A permission is worth something only if it goes to a server that can have the bytes.
Availability Watch::ask(const Deal& deal, std::uint32_t edition) const {
    const Asset& asset = minutes.assets.at(deal.asset());
    Request request{.server = {},
                    .order = deal.id,
                    .edition = edition,
                    .is_for_calls = deal.terms->has_calls()};
    Availability availability{Code::kNotHosted};
    const auto hear = [&](const std::string& server) {
        request.server = server;
        const Answer answer = ledger.access(request);
        availability.until = std::max(
            availability.until, static_cast<Ms>(std::min<std::uint64_t>(answer.until_ms, kNever)));
        return answer.code == Code::kAccessUseNeeded ? Code::kOk : answer.code;
    };
    std::vector<std::string> sellers = sellers_of(deal);
    // The present owners may serve a correction that the seller of a single file never had.
    if (minutes.is_exact && !deal.is_subscription() && edition != 0 &&
        asset.editions.at(edition).lacking.contains(deal.seller)) {
        for (const auto& owner : asset.owners | std::views::keys) {
            sellers.push_back(owner);
        }
    }
    for (const std::string& seller : sellers) {
        const bool is_hosted = !request.is_for_calls && asset.servers.contains(seller);
        const std::string& server = is_hosted ? asset.servers.at(seller) : seller;
        // Whoever buys an asset back gets its editions like any other new owner.
        const bool lacks_bytes = edition != 0 && !deal.is_by_former_owner &&
                                 !asset.owners.contains(seller) &&
                                 asset.editions.at(edition).lacking.contains(seller);
        if (availability.is_open() || server.empty() || lacks_bytes) {
            continue;
        }
        if (const Code code = hear(server); code != Code::kAccessUnknown) {
            availability.code = code;
        }
    }
    if (edition == 0 && availability.until == 0) {
        hear(deal.buyer);
    }
    return availability;
}

// A correction stands in for what was delivered, and so does any edition of a subscription.
Availability Watch::availability_of(const Deal& deal) const {
    Availability availability = ask(deal, 0);
    if (availability.is_open() && deal.settled != kNever && availability.until <= now()) {
        availability.code = Code::kGrantExpired;
    }
    // The file that a correction has replaced is no substitute for it.
    if (const std::uint32_t correction = correction_of(minutes.assets.at(deal.asset()), deal);
        minutes.is_exact && correction != 0 && availability.until > now() &&
        ask(deal, correction).code == Code::kEditionStopped) {
        return {Code::kEditionStopped, availability.until};
    }
    if (availability.is_open() || availability.until <= now() || deal.terms->has_calls()) {
        return availability;
    }
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    // Unless an edition was recalled, the refusal is about the licence as a whole.
    if (std::ranges::none_of(editions | std::views::values, &Edition::is_recalled)) {
        return availability;
    }
    for (const auto& [number, edition] : editions) {
        const bool is_history =
            minutes.is_dated(deal) && edition.original != editions.at(deal.first_edition).original;
        if (!deal.is_subscription() && (edition.original == number || is_history)) {
            continue;
        }
        const Code code = ask(deal, number).code;
        if (code == Code::kOk) {
            return {Code::kOk, availability.until};
        }
        if (code == availability.code && code != Code::kEditionStopped && !edition.is_recalled) {
            break;
        }
    }
    return availability;
}

void Watch::collect_editions(Deal& deal, std::uint32_t first) {
    const bool is_closed = !deal.availability.is_open() && deal.weeks.running.empty();
    // An owed edition may still appear when the whole price has been paid out.
    const bool is_paid_out = minutes.is_exact && deal.is_periodic() && deal.held() == 0;
    if ((is_closed && !is_paid_out) || deal.terms->has_calls()) {
        return;
    }
    for (auto& [number, edition] : minutes.assets.at(deal.asset()).editions) {
        // A processed file appears with its review, whose receipt names no edition.
        const bool is_held_back = edition.is_waiting && !edition.is_processed;
        if (number >= first && !is_held_back && !deal.obtained.contains(number) &&
            (!is_closed || can_earn(minutes, deal, number)) && ask(deal, number).is_open()) {
            deal.obtained[number] = now();
            edition.is_waiting = false;
            edition.appeared = std::min(edition.appeared, now());
            if (deal.settled == kNever) {
                deal.inspected.insert(number);
            }
        }
    }
}

std::vector<const Deal*> Watch::look(const Event& event) {
    const Deal* subject = minutes.deal_of(event);
    const wire::Operation& operation = event.act.operation;
    const bool is_official = cast.offices.contains(event.act.sender);
    const std::string& published = operation.record_collection().asset();
    std::vector<const Deal*> closed;
    for (auto& [id, deal] : minutes.deals) {
        const std::string& asset = subject != nullptr ? subject->asset() : published;
        if (!is_watched(deal) || (!asset.empty() && asset != deal.asset()) ||
            (subject != nullptr && !subject->buys_title && subject->buyer != deal.buyer)) {
            continue;
        }
        const bool was_open = deal.availability.is_open();
        deal.availability = availability_of(deal);
        note_bar(minutes, deal, event, was_open);
        look_at_weeks(deal, is_official || subject == &deal || operation.has_change_edition());
        if (was_open && !deal.availability.is_open()) {
            closed.push_back(&deal);
            deal.last_open = now();
            deal.cause = event.act.signers.contains(deal.buyer) ? Cause::kOwnAct : Cause::kOther;
        }
        if (deal.availability.is_open()) {
            deal.cause = Cause::kOther;
        } else if (is_official && is_ruling(operation) && deal.cause != Cause::kOwnAct) {
            deal.cause = Cause::kRuling;
        } else if (!deal.licence.empty() && operation.revoke_right().grant() == deal.licence &&
                   event.act.signers.contains(deal.buyer)) {
            deal.cause = Cause::kOwnAct;
        }
        if ((!was_open && published.empty()) || is_official || subject == &deal) {
            collect_editions(deal, 1);
            if (operation.has_record_review()) {
                look_at_weeks(deal, /*asks_each=*/false);
            }
        } else if (!published.empty()) {
            collect_editions(deal, minutes.assets.at(published).editions.rbegin()->first);
        }
    }
    return closed;
}

// At the latest `latest`. Every act of a game falls on a whole second.
Ms Watch::next_change(const Deal& deal, Ms latest) {
    const auto differs_at = [&](Ms moment) {
        const Fork fork(ledger);
        ledger.wait(static_cast<std::uint64_t>(moment - now()));
        return availability_of(deal).is_open() != deal.availability.is_open() ||
               have_weeks_changed(deal);
    };
    Ms earliest = now();
    if (!differs_at(latest - 1)) {
        return latest;
    }
    while (latest - earliest > kOneSecond) {
        const Ms middle =
            earliest + std::max<Ms>(1, (latest - earliest) / 2 / kOneSecond) * kOneSecond;
        (differs_at(middle) ? latest : earliest) = middle;
    }
    return latest;
}

// A renewal's own time begins when the terms before it are over.
void Watch::count_time(Deal& deal, Ms time) {
    if (deal.availability.is_open()) {
        deal.last_open = now() + time;
    }
    if (now() < std::min(deal.settled, deal.accept_by)) {
        return;
    }
    bool overtakes = false;
    for (Deal* before = &deal; !before->renews.empty();) {
        before = &minutes.deals.at(before->renews);
        if (!before->availability.is_open() && !before->is_undone &&
            minutes.revoked.contains(before->licence)) {
            before->carried += deal.availability.is_open() && deal.renews == before->id ? time : 0;
            deal.forgone += time;
            return;
        }
        if (before->availability.is_open() ||
            (before->availability.until > now() && !before->is_undone)) {
            // An earlier term may wait for a file of its own. The renewal then serves this time, unless another term does.
            if (deal.availability.is_open() && !before->availability.is_open() &&
                before->is_paid_at_once()) {
                overtakes = true;
                continue;
            }
            if (!deal.availability.is_open()) {
                // Only an earlier term that is paid for, and stopped too, regains this time itself.
                const bool is_regained = !before->availability.is_open() && before->price != 0;
                deal.refused += is_regained ? time_in_span(deal, now(), time) : time;
            }
            // What a ruling adds to an earlier term may overlap this one.
            deal.forgone += before->hearing.verdicts.empty() ? 0 : time;
            return;
        }
    }
    const Ms left = std::max<Ms>(0, deal.term() - deal.served - deal.forgone - deal.refused);
    if (overtakes) {
        deal.ahead += time;
    } else if (deal.settled == kNever || deal.cause == Cause::kOwnAct) {
        deal.forgone += time;
    } else if (deal.availability.is_open()) {
        deal.served += time;
    } else if (left > 0) {
        deal.refusal = deal.refused == 0 ? deal.availability.code : deal.refusal;
        deal.refused += std::min(time, left);
    }
}

void Watch::wait(Ms time) {
    for (const Ms end = now() + time; now() < end;) {
        std::vector<Deal*> running;
        Ms next = end;
        for (auto& [id, deal] : minutes.deals) {
            if (is_watched(deal) &&
                (deal.availability.is_open() || deal.availability.until > now() ||
                 deal.settled == kNever || has_weeks(deal))) {
                running.push_back(&deal);
                for (const Ms moment :
                     {deal.availability.until, std::min(deal.settled, deal.accept_by),
                      next_look_at_weeks(deal)}) {
                    next = moment > now() ? std::min(next, moment) : next;
                }
            }
        }
        for (const Deal* deal : running) {
            next = next_change(*deal, next);
        }
        for (Deal* deal : running) {
            count_time(*deal, next - now());
        }
        for (auto& [id, deal] : minutes.deals) {
            count_weeks(deal, next - now());
        }
        ledger.wait(static_cast<std::uint64_t>(next - now()));
        for (Deal* deal : running) {
            const bool was_open = deal->availability.is_open();
            deal->availability = availability_of(*deal);
            look_at_weeks(*deal, /*asks_each=*/false);
            if (!was_open && deal->availability.is_open()) {
                deal->cause = Cause::kOther;
                collect_editions(*deal, 1);
            }
        }
    }
}

}  // namespace sanquan::referee
