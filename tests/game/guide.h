// What the guides tell each party to do next. Honest players sign nothing else.
#pragma once

#include "tests/game/board.h"
#include "tests/game/dice.h"

namespace sanquan::game {

// Gives the traders their roles and their money, and accredits an honest provider and a hostile one.
Line make_opening(const Board& board);

class Guide {
  public:
    Guide(const Board& board, Dice& dice)
        : board_(board), dice_(dice), pace_ms_(dice.number({100, kSecondMs, kSecondMs})) {}

    // Picks a record and takes it one step further, or lets time pass.
    Move next();

    // The output of an aggregation has the same fields as a registration.
    std::string registration(const std::string& owner, const std::string& sector);
    // Turns a move that several sign into a draft that only its sender has signed.
    Move draft_of(const Move& move);
    std::uint64_t fresh_number() { return ++numbers_; }

  private:
    using Step = std::optional<Move>;

    // guide_assets.cc
    Step register_asset();
    Step prepare_asset();
    Step hear_objection();
    Step supervise();
    Step grant();
    Step aggregate();
    Step hold_tender();
    // guide_market.cc
    Step list();
    Step buy_licence();
    Step fulfil_order();
    Step use();
    Step buy_asset();
    Step sign_draft();
    Step lend();
    // calls.cc
    Step call();
    // guide_policy.cc
    Step buy_shares();
    Step propose_agreement();
    Step fulfil_agreement();
    Move hear_dispute(const wire::OrderRecord& order);

    std::string any(const std::string& table) { return dice_.pick(board_.ids(table)); }
    std::string trader() { return dice_.word({"US", "US", "US2", "OW1", "OW2"}); }
    [[nodiscard]] std::uint64_t in(std::uint64_t span_ms) const {
        return board_.now_ms() + span_ms;
    }
    [[nodiscard]] bool is_first_version() const { return board_.setup().rules == kFirstRules; }

    const Board& board_;
    Dice& dice_;
    std::uint64_t
        pace_ms_;  // in a game with short waits, trade begins while appeals are still possible
    std::uint64_t numbers_ = 0;
};

}  // namespace sanquan::game
