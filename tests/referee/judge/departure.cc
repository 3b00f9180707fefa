// Departure: if one company falls silent for ever, the others still get their data or their unearned money.
#include "tests/referee/judge/ending.h"
#include "tests/referee/judge/questions.h"
#include "tests/referee/judge/worth.h"

namespace sanquan::referee {

void ask_departure(const Watch& watch, const std::vector<Act>& decisions, const std::string& silent,
                   Findings& findings) {
    Names affected;
    for (const auto& [id, deal] : watch.minutes.deals) {
        if (deal.held() != 0 &&
            (deal.buyer == silent || deal.seller == silent || deal.terms->exchange() == silent ||
             watch.minutes.assets.at(deal.asset()).owners.contains(silent))) {
            affected.insert(id);
        }
    }
    if (affected.empty()) {
        return;
    }
    Ending ending(watch, silent);
    const Minutes& minutes = ending.watch().minutes;
    std::erase_if(ending.watch().minutes.deals, [&](const auto& other) {
        return std::ranges::none_of(affected, [&](const std::string& id) {
            return watch.minutes.deals.at(id).asset() == other.second.asset();
        });
    });
    // A ledger sees a missing edition, but only the buyer sees a server that is down.
    Names deserted;
    for (const std::string& id : affected) {
        const Deal& deal = minutes.deals.at(id);
        if (deal.seller == silent && deal.settled != kNever && !deal.is_periodic() &&
            deal.availability.is_open() && deal.hearing.since == kNever) {
            deserted.insert(id);
            ending.attempt(make_act(
                deal.buyer, "complain { order: '%' reason: 'No answer.' evidence: # }", {id}));
        }
    }
    const Ms left = watch.now();
    ending.play(decisions);
    for (const std::string& id : affected) {
        const Deal& deal = minutes.deals.at(id);
        const Worth worth = worth_of(minutes, deal);
        const Fen most = deserted.contains(id) && deal.promised == deal.term()
                             ? price_of_use(minutes, deal, left)
                             : worth.most;
        const Fen paid = net_payment(minutes, deal);
        const std::string story = "without " + silent + ", " + title_of(deal) + " cost " +
                                  std::to_string(paid) + ", was worth " + std::to_string(most) +
                                  " and holds " + std::to_string(deal.held());
        if (deal.buyer != silent && paid > most + kRounding) {
            findings.push_back({Question::kDeparture, "buyer-stranded", story});
        } else if (deal.buyer == silent && deal.held() != 0 && deal.delivered != kNever &&
                   deal.availability.until <= ending.watch().now() &&
                   !deal.terms->calls().has_price()) {
            findings.push_back({Question::kDeparture, "seller-stranded", story});
        }
    }
}

}  // namespace sanquan::referee
