// A plot: what the hostile players do to one asset, tried out before it is played.
#pragma once

#include <span>

#include "tests/game/deals.h"
#include "tests/game/guide.h"
#include "tests/game/mutator.h"

namespace sanquan::game {

class Plot {
  public:
    Plot(DryRun& dry_run, Dice& chance, Guide& guide, Mutator& mutator, std::string asset)
        : board(dry_run.board()),
          dice(chance),
          target(std::move(asset)),
          dry_run_(dry_run),
          guide_(guide),
          mutator_(mutator) {}

    const Board& board;
    Dice& dice;
    std::string target;  // a way that makes a product or a copy turns to it

    // Plays the move. If only hostile players sign it, they may bend it or send it as a draft.
    DryRun::Answer play(Move move);
    DryRun::Answer play(std::string_view pattern, const std::vector<Word>& words) {
        return play(make_move(pattern, words));
    }
    // Each hostile player sends the operation in turn, until it is accepted.
    DryRun::Answer attempt(const wire::Operation& operation);
    DryRun::Answer attempt(std::string_view operation, const std::vector<Word>& words);

    // Registers a new asset of the owner. `content` is empty for data that the ledger has not seen.
    Move registration(const std::string& owner, const Bytes& content = "");
    // Owners and offices take the asset as far towards trade as they can.
    void prepare(const std::string& asset);
    // The hostile party that is best placed to operate the asset.
    std::string operator_of(const std::string& asset);
    // An operation right of the holder. If it has none, the owners grant one.
    std::string right_on(const std::string& asset, const std::string& holder);
    // The target, one of its sources, or a product that is made from it.
    std::string relative();
    // A record of the table that concerns the asset: a grant, a listing or a statement.
    std::string record_on(const std::string& table, const std::string& asset);

    std::string villain() { return dice.word({"OW2", "US2"}); }
    std::string victim() { return dice.word({"US", "US", "OW1"}); }
    [[nodiscard]] std::uint64_t in(std::uint64_t span_ms) const { return board.now_ms() + span_ms; }
    DryRun& dry_run() { return dry_run_; }
    Mutator& mutator() { return mutator_; }

  private:
    DryRun::Answer play_as_draft(const Move& move);

    DryRun& dry_run_;
    Guide& guide_;
    Mutator& mutator_;
};

// One way to bring an effect about. It says whether the ledger accepted it.
struct Way {
    const char* name;
    bool (*play)(Plot& plot);
};

std::span<const Way> ways_to_give_or_use_a_right();  // ways_rights.cc
std::span<const Way> ways_to_change_ownership();     // ways_ownership.cc
std::span<const Way> ways_to_stop_trade();           // ways_stops.cc
std::span<const Way> ways_to_change_content();       // ways_content.cc

// ways_stops.cc
bool decide(Plot& plot);
// The company wins an exclusive franchise for the target's sector.
bool award_franchise(Plot& plot, const std::string& company);
// ways_content.cc
bool make_product(Plot& plot);
// ways_paperwork.cc: both work from the schema, so that new forms and operations join the game by themselves.
bool state_anything(Plot& plot);
bool send_anything(Plot& plot);

}  // namespace sanquan::game
