// Value: a buyer pays the signed price of what it could obtain, obtains no more, and each payee has its share.
#include <algorithm>
#include <ranges>

#include "tests/referee/judge/questions.h"
#include "tests/referee/judge/worth.h"

namespace sanquan::referee {
namespace {

using std::to_string;

void breach_value(Findings& findings, const char* kind, const std::string& story) {
    findings.push_back({Question::kValue, kind, story});
}

Names owners_ever(const Asset& asset) {
    Names owners = asset.former_owners;
    for (const auto& [owner, part] : asset.owners) {
        owners.insert(owner);
    }
    return owners;
}

// A balance does not tell a payment from a share of it.
bool pays_itself(const Minutes& minutes, const Deal& deal) {
    bool is_payee = false;
    for (const auto& share : deal.terms->split()) {
        is_payee |= share.organisation() == deal.buyer;
    }
    for (const auto& [code, promise] : minutes.promises_behind(deal.asset(), "")) {
        is_payee |= owners_ever(minutes.assets.at(code)).contains(deal.buyer);
    }
    return is_payee;
}

void ask_shares(const Minutes& minutes, const Deal& deal, Findings& findings) {
    const auto expect = [&](const Names& payees, Fen basis_points) {
        const Fen due = (-flow_of(deal.flows, deal.buyer) - deal.held()) * basis_points / kWhole;
        Fen got = 0;
        for (const std::string& payee : payees) {
            got += flow_of(deal.flows, payee) + flow_of(deal.gifts, payee);
        }
        if (got + deal.rounding < due) {
            breach_value(findings, "share-withheld",
                         *payees.begin() + " got " + to_string(got) + " instead of " +
                             to_string(due) + " from " + title_of(deal));
        }
    };
    const bool was_sold = minutes.assets.at(deal.asset()).has_changed_hands;
    // A priced call after a change of owners is their own sale.
    const bool has_later_sales = was_sold && deal.terms->calls().has_price();
    for (const auto& share : deal.terms->split()) {
        if (share.part() == wire::TAX || share.part() == wire::EXCHANGE_FEE ||
            (share.part() == wire::SERVICE_FEE && !has_later_sales) ||
            (!was_sold && share.organisation() != deal.seller &&
             minutes.assets.at(deal.asset()).sources.empty())) {
            expect({share.organisation()}, share.basis_points());
        }
    }
    if (const Asset& asset = minutes.assets.at(deal.asset());
        asset.sources.empty() && minutes.promises.contains(deal.terms->grant())) {
        expect(owners_ever(asset), minutes.promises.at(deal.terms->grant()).basis_points);
    }
    // The shares of several sources with the same owners add up. Of those that were asked once, the highest counts.
    std::map<Names, Fen> shares;
    std::map<Names, Fen> once;
    for (const auto& [code, promise] : deal.promises) {
        if (code != deal.asset()) {
            const Names owners = owners_ever(minutes.assets.at(code));
            shares[owners] += promise.counts_once ? 0 : promise.basis_points;
            once[owners] =
                std::max<Fen>(once[owners], promise.counts_once ? promise.basis_points : 0);
        }
    }
    for (const auto& [owners, basis_points] : shares) {
        expect(owners, basis_points + once[owners]);
    }
}

// Whoever delivers a period earns it.
void ask_earner(const Minutes& minutes, const Deal& deal, Findings& findings) {
    const Asset& asset = minutes.assets.at(deal.asset());
    if (!deal.is_periodic() || deal.is_by_former_owner || !asset.sources.empty()) {
        return;
    }
    // Only a later edition takes over from the seller's, because it may have bought the series back.
    Ms succeeded = kNever;
    std::int64_t own = 0;
    for (const auto& [number, edition] : std::views::reverse(asset.editions)) {
        if (edition.lacking.contains(deal.seller)) {
            succeeded = std::min(succeeded, edition.appeared);
        } else if (deal.obtained.contains(number) &&
                   edition.dated - lead_of(minutes, deal) < succeeded + deal.frequency.length) {
            ++own;
        }
    }
    const Fen most = price_of_periods(minutes, deal, own);
    if (const Fen got = flow_of(deal.flows, deal.seller);
        own < std::ssize(deal.obtained) && got > most + kRounding) {
        breach_value(findings, "share-withheld",
                     deal.seller + " delivered for " + to_string(most) + ", and got " +
                         to_string(got) + " from " + title_of(deal));
    }
}

// An edition is bought by the deal itself, or by a term that it continues.
bool is_bought(const Minutes& minutes, const Deal& deal, std::uint32_t number) {
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    const Edition& edition = editions.at(number);
    for (std::string id = deal.renews; !id.empty();) {
        const Deal& before = minutes.deals.at(id);
        if (edition.appeared <= before.last_open && is_bought(minutes, before, number)) {
            return true;
        }
        id = before.is_undone ? before.renews : "";
    }
    const bool was_delivered = std::ranges::any_of(
        deal.inspected, [&](std::uint32_t one) { return editions.at(one).original == number; });
    if (edition.original != number || deal.buys_title || was_delivered ||
        edition.content == deal.content) {
        return true;
    }
    const bool is_owed = deal.is_periodic() && deal.frequency.period_at(edition.dated) >=
                                                   deal.frequency.period_at(deal.placed);
    if (edition.appeared < deal.placed && !is_owed) {
        return deal.inspected.empty() ||
               static_cast<std::uint64_t>(deal.placed - edition.appeared) <=
                   deal.terms->plan().history_ms();
    }
    const Ms span = deal.is_subscription() ? deal.term() + deal.frequency.length : 0;
    const bool is_early =
        deal.is_periodic() && edition.appeared > deal.placed &&
        std::max(edition.appeared, edition.dated) < deal.span_from - 4 * deal.frequency.length;
    return !is_early && std::min(edition.appeared, edition.dated) <= deal.span_from + span;
}

void ask_excess(const Minutes& minutes, const Deal& deal, Findings& findings) {
    // A complaint that is upheld gives its time back, and any other leaves time to fetch what it paused.
    const Ms grace = deal.hearing.since == kNever ? 0 : 14 * kOneDay;
    const bool is_upheld =
        std::ranges::any_of(deal.hearing.verdicts, [](int refund) { return refund > 0; });
    if (!is_upheld && deal.served > deal.term() + deal.refused + deal.forgone + grace) {
        breach_value(findings, "time-unpaid",
                     title_of(deal) + " bought " + to_string(deal.term()) + " ms, and got " +
                         to_string(deal.served));
    }
    for (const auto& [number, since] : deal.obtained) {
        if (!minutes.is_dated(deal) && !is_bought(minutes, deal, number)) {
            breach_value(findings, "edition-unpaid",
                         title_of(deal) + " opened edition " + to_string(number));
        }
    }
}

void ask_inspection(const Minutes& minutes, const Deal& deal, Findings& findings) {
    if (!deal.is_paid_at_once() || deal.price == 0 || deal.settled == kNever ||
        deal.inspected.empty() || !deal.renews.empty()) {
        return;
    }
    for (const auto& [number, edition] : minutes.assets.at(deal.asset()).editions) {
        if (edition.appeared < deal.placed && !edition.is_recalled &&
            (deal.buys_title || (deal.obtained.contains(number) && edition.original == number)) &&
            !deal.inspected.contains(number)) {
            breach_value(
                findings, "paid-unseen",
                title_of(deal) + " was paid before it opened edition " + to_string(number));
        }
    }
}

// Only the platform sells during its franchise. What it was entrusted with stays on sale only as long as its franchise.
void ask_franchises(const Minutes& minutes, const Deal& deal, Findings& findings) {
    for (const auto& [tender, franchise] : minutes.franchises) {
        if (franchise.sector == minutes.assets.at(deal.asset()).sector &&
            franchise.from < deal.placed && deal.placed < franchise.until &&
            franchise.platform != deal.seller && !deal.terms->grant().empty()) {
            breach_value(findings, "franchise-invaded",
                         title_of(deal) + " falls into the franchise of " + franchise.platform);
        }
    }
    for (const auto& [code, promise] : deal.promises) {
        const auto franchise = minutes.franchises.find(promise.franchise);
        if (franchise != minutes.franchises.end() && franchise->second.until <= deal.placed &&
            !minutes.assets.at(code).owners.contains(franchise->second.platform)) {
            breach_value(findings, "franchise-outlived",
                         title_of(deal) + " sells " + code + " after the end of its franchise");
        }
    }
}

void ask_minimum_price(const Minutes& minutes, const Event& event, const std::string& asset,
                       const std::string& grant, const Names& givers, Findings& findings) {
    for (const auto& [code, promise] : minutes.promises_behind(asset, grant)) {
        const bool has_agreed =
            std::ranges::any_of(owners_ever(minutes.assets.at(code)),
                                [&](const auto& one) { return givers.contains(one); });
        if (money_in(event.act.operation) < promise.minimum_price && !has_agreed) {
            breach_value(findings, "below-least-price",
                         title_of(event.act) + " lets " + code + " out for less than " +
                             to_string(promise.minimum_price));
        }
    }
}

}  // namespace

void ask_value(Watch& watch, const Event& event, Findings& findings) {
    const Minutes& minutes = watch.minutes;
    const wire::Operation& operation = event.act.operation;
    const Fen named =
        money_in(operation) + money_in(minutes.origin(operation.sign_agreement().agreement()));
    for (const auto& [party, flow] : event.flows) {
        if (named != 0 && -flow > named) {
            breach_value(findings, "overcharged",
                         title_of(event.act) + " took " + to_string(-flow) + " from " + party);
        }
    }
    if (operation.has_place_order()) {
        const Deal& deal = minutes.deals.at(event.receipt.subject);
        ask_franchises(minutes, deal, findings);
        if (!deal.terms->has_calls() && deal.terms->constraints().empty()) {
            ask_minimum_price(minutes, event, deal.asset(), deal.terms->grant(),
                              {deal.seller, deal.buyer}, findings);
        }
    }
    const Names texts = texts_in(operation);
    for (auto& [code, asset] : watch.minutes.assets) {
        if (asset.sources.empty() || (!texts.contains(code) && !texts.contains("asset/" + code))) {
            continue;
        }
        asset.signers.insert(event.act.signers.begin(), event.act.signers.end());
        for (const bool is_sample : {false, true}) {
            const Request unpaid{
                .server = asset.owners.begin()->first, .asset = code, .is_sample = is_sample};
            if (watch.ledger.access(unpaid).code == Code::kOk) {
                ask_minimum_price(minutes, event, code, "", asset.signers, findings);
            }
        }
    }
}

void ask_value(const Minutes& minutes, const Deal& deal, Findings& findings) {
    const Worth worth = worth_of(minutes, deal);
    const Fen paid = net_payment(minutes, deal);
    std::string story = title_of(deal) + " cost " + to_string(paid) + ", and was worth " +
                        to_string(worth.least) + " to " + to_string(worth.most);
    for (const auto& [number, open] : deal.weeks.open) {
        story += "; edition " + to_string(number) +
                 (open >= kOneWeek ? " had its week"
                                   : " was open for " + to_string(open / kOneHour) + " h");
    }
    if (deal.held() != 0) {
        breach_value(findings, "money-stuck", title_of(deal) + " holds " + to_string(deal.held()));
    } else if (paid > worth.most + kRounding) {
        breach_value(findings, "overpaid", story);
    } else if (!pays_itself(minutes, deal)) {
        if (paid + kRounding < worth.least) {
            breach_value(findings, "underpaid", story);
        }
        ask_shares(minutes, deal, findings);
        ask_earner(minutes, deal, findings);
    }
    ask_excess(minutes, deal, findings);
    ask_inspection(minutes, deal, findings);
}

}  // namespace sanquan::referee
