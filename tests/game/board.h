// The board: the world of the contract tables, with the real contracts and invariants.
//
// Only board.cc calls the rules. Players and checks read records, and learn everything else by trying a move.
#pragma once

#include <map>
#include <optional>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "tests/game/move.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::game {

struct Setup {
    RulesVersion rules = kNewestRules;
    Parties hostile;          // they share their keys and their knowledge
    bool has_policy = false;  // whether the requirements of the policy set apply
};

class Board {
  public:
    explicit Board(Setup setup);

    // Plays the move and notes in it the ids that it made. A refused move leaves no trace.
    Code play(Move& move);
    // Plays the moves, takes them all back, and returns the answer to each.
    std::vector<Code> try_line(Line line);
    Code try_move(const Move& move) { return try_line({move}).back(); }
    // Tries the move on the records as they were before the last move.
    Code try_before(const Move& move);

    // The record at `key`, or an empty one.
    template <typename Record>
    [[nodiscard]] Record read(const Bytes& key) const {
        return parse<Record>(world_.state().get(key));
    }
    // The record as it was before the last move.
    template <typename Record>
    [[nodiscard]] Record read_before(const Bytes& key) const {
        const auto changed = before_.find(key);
        return changed == before_.end() ? read<Record>(key) : parse<Record>(changed->second);
    }
    // What follows `table` and a slash in the keys of the state.
    [[nodiscard]] std::vector<std::string> ids(const std::string& table) const;
    // Those of them that the last move wrote or erased.
    [[nodiscard]] std::vector<std::string> changed(const std::string& table) const;

    [[nodiscard]] wire::AssetRecord asset(const std::string& id) const {
        return read<wire::AssetRecord>(keys::asset(id));
    }
    [[nodiscard]] wire::GrantRecord grant(const std::string& id) const {
        return read<wire::GrantRecord>(keys::grant(id));
    }
    [[nodiscard]] wire::OrderRecord order(const std::string& id) const {
        return read<wire::OrderRecord>(keys::order(id));
    }
    [[nodiscard]] wire::ListingRecord listing(const std::string& id) const {
        return read<wire::ListingRecord>(keys::listing(id));
    }

    [[nodiscard]] bool is_honest(const std::string& party) const {
        return !setup_.hostile.contains(party);
    }
    // Whether hostile players alone sign the move.
    [[nodiscard]] bool is_hostile(const Move& move) const;
    [[nodiscard]] const Setup& setup() const { return setup_; }
    [[nodiscard]] const Chain& chain() const { return world_.chain(); }
    [[nodiscard]] std::uint64_t now_ms() const { return now_ms_; }
    [[nodiscard]] std::uint64_t operations_tried() const { return operations_tried_; }

  private:
    template <typename Record>
    static Record parse(const std::optional<Bytes>& bytes) {
        Record record;
        SANQUAN_ASSERT(!bytes || record.ParseFromString(*bytes));
        return record;
    }
    void seal(Move& move) const;
    Code run(Move& move, bool is_trial);
    Code check_invariants();

    Setup setup_;
    contracts::testing::World world_;
    std::uint64_t now_ms_ = contracts::testing::kStart;
    std::uint64_t transactions_ = 0;
    std::uint64_t operations_tried_ = 0;
    std::map<Bytes, std::optional<Bytes>> before_;
};

// The basis points of the asset that the parties own together.
std::uint64_t share_of(const wire::AssetRecord& asset, const Parties& parties);
// All owners as they sign a move: "OW1+US2".
std::string owners_of(const wire::AssetRecord& asset);
// The authority of the sector that an asset's code names.
std::string authority_of(const std::string& asset);
// The asset with `grant`, and its sources of every depth, each with the grant that it is used under.
std::map<std::string, std::string> sources_of(const Board& board, const std::string& asset,
                                              const std::string& grant);

Move make_application(const wire::OrderRecord& order);
// Every bid in the game opens like this.
Move make_reveal(const std::string& bidder, const std::string& tender);

}  // namespace sanquan::game
