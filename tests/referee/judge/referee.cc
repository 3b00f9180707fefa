#include "tests/referee/judge/referee.h"

#include <array>

#include "tests/referee/judge/custody.h"
#include "tests/referee/judge/ending.h"
#include "tests/referee/judge/keys.h"
#include "tests/referee/judge/questions.h"

namespace sanquan::referee {

class Match {
  public:
    Match(Ledger& ledger, Cast parties) : cast(std::move(parties)), watch(ledger, cast) {}

    Cast cast;
    Watch watch;
    KeyWatch keys;
    CustodyWatch custody;
    std::vector<Act> decisions;  // that offices may still owe
    Findings findings;
};

std::string_view name_of(Question question) {
    constexpr std::array kNames{"value", "keys", "stops", "departure", "dates", "week", "signed"};
    return kNames.at(static_cast<std::size_t>(question));
}

Referee::Referee(Ledger& ledger, Cast cast, bool is_exact)
    : match_(std::make_unique<Match>(ledger, std::move(cast))) {
    match_->watch.minutes.is_exact = is_exact;
}

Referee::~Referee() = default;

Receipt Referee::play(const Act& act) {
    auto& [cast, watch, keys, custody, decisions, findings] = *match_;
    keys.prepare(watch, act);
    const Event event = watch.send(act);
    if (!event.receipt) {
        return event.receipt;
    }
    for (const Event& step : watch.minutes.steps_of(event)) {
        for (const Deal* closed : watch.look(step)) {
            ask_stops(watch, step, *closed, findings);
        }
        ask_value(watch, step, findings);
        custody.ask_value(watch, step, findings);
        keys.ask(watch, step, findings);
        if (watch.minutes.is_exact) {
            ask_dates(watch.minutes, step, findings);
            ask_signed(watch, step, findings);
        }
        note_decision_owed(step.act, decisions);
    }
    return event.receipt;
}

void Referee::wait(std::uint64_t wait_ms) { match_->watch.wait(static_cast<Ms>(wait_ms)); }

std::vector<Finding> Referee::judge() {
    Findings findings = match_->findings;
    {
        Ending ending(match_->watch, "");
        ending.play(match_->decisions);
        for (const auto& [id, deal] : ending.watch().minutes.deals) {
            ask_value(ending.watch().minutes, deal, findings);
            ask_stops(ending.watch(), deal, findings);
            if (ending.watch().minutes.is_dated(deal)) {
                ask_dates(ending.watch().minutes, deal, findings);
                ask_week(ending.watch().minutes, deal, findings);
            }
        }
    }
    for (const std::string& company : match_->cast.companies) {
        ask_departure(match_->watch, match_->decisions, company, findings);
    }
    match_->custody.ask_departure(match_->watch, findings);
    Names kinds;
    std::erase_if(findings, [&](const Finding& one) { return !kinds.insert(one.kind).second; });
    return findings;
}

}  // namespace sanquan::referee
