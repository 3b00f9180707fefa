// The players of one game. They carry out plays line by line, and remember what they have made.
#pragma once

#include <optional>

#include "tests/game/dice.h"
#include "tests/referee/players/coverage.h"
#include "tests/referee/players/world_ledger.h"

namespace sanquan::referee::players {

// A turn has dice of its own, so it plays alike when other turns are dropped.
struct Turn {
    std::string play;
    std::uint64_t seed = 0;  // 0: no dice, so that every choice is the first
};

// Who watches the players. Each may be absent.
struct Audience {
    Referee* referee = nullptr;
    Coverage* coverage = nullptr;
    Texts* log = nullptr;
};

class Players {
  public:
    Players(const Playbook& book, WorldLedger& ledger, Audience audience)
        : book_(book), ledger_(ledger), audience_(audience) {}

    // Returns whether the play reached its end.
    bool play(const Turn& turn);

  private:
    using Variables = std::map<std::string, std::string>;
    struct Thing {
        std::uint64_t lot = 0;
        Variables variables;
    };

    std::uint64_t roll(std::uint64_t sides = UINT64_MAX) { return dice_ ? dice_->below(sides) : 0; }
    std::string expand(const std::string& text);
    std::string compute(std::string call);
    bool holds(const std::string& condition);
    void recall(const Variables& variables);
    std::vector<const Thing*> draw(const std::string& kind);

    bool run(const std::string& line);
    bool obey(const std::string& line);
    bool call(std::string rest);
    bool pick(std::string rest);
    void each(std::string rest);
    void keep(const Texts& names);
    void wait(const std::string& span);
    bool act(std::string line);
    Receipt send(const std::string& line);

    const Playbook& book_;
    WorldLedger& ledger_;
    Audience audience_;
    std::optional<game::Dice> dice_;
    std::map<std::string, std::vector<Thing>> things_;
    Variables variables_;
    std::set<std::string> given_;  // by the callers, so that `let` leaves them alone
    std::uint64_t names_ = 0;
};

}  // namespace sanquan::referee::players
