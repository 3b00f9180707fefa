// Plays a game to its end, in a fork. Owners keep publishing, offices decide what waits, and everybody claims its money.
#pragma once

#include "tests/referee/judge/watch.h"

namespace sanquan::referee {

// Adds the decision that an office owes after this act, if there is one.
void note_decision_owed(const Act& act, std::vector<Act>& decisions);

class Ending {
  public:
    // `silent` signs nothing. Then nobody publishes either, which is the worst that a subscriber can meet.
    // If it is empty, all take part.
    Ending(const Watch& watch, std::string silent)
        : fork_(watch.ledger), watch_(watch), silent_(std::move(silent)) {}

    bool attempt(const Act& act);
    void play(const std::vector<Act>& decisions);
    [[nodiscard]] Watch& watch() { return watch_; }

  private:
    bool attempt_by_any(const Names& senders, Act act);
    void publish(const std::string& code);
    void approve_editions(const std::string& code, std::uint32_t first);
    Ms keep_promises();
    void hear(const Deal& deal);
    void wind_up(const Deal& deal, bool is_overdue);

    Fork fork_;
    Watch watch_;
    std::string silent_;
    int published_ = 0;
};

}  // namespace sanquan::referee
