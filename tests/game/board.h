// The board: the world of the contract tables, with the real contracts and invariants.
//
// Only board.cc calls the rules. Players and checks read records, and learn everything else by trying a move.
#pragma once

#include <map>
#include <optional>

#include "contracts/access/access.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/state_keys.h"
#include "tests/game/move.h"
#include "tests/game/waivers.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::game {

struct Setup {
    RulesVersion rules = kNewestRules;
    Parties hostile;          // they share their keys and their knowledge
    bool has_policy = false;  // whether the requirements of the policy set apply
    bool is_market = false;   // whether the plots are those of purchases.h
    std::string unwaived;     // the name of a waiver that does not count in this game
};

// The parameters that are 1 in this game.
std::vector<std::string> switches_of(const Setup& setup);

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
    // What /v1/access would answer at that time. A key in the question counts as the asker's.
    [[nodiscard]] contracts::Access access(const contracts::AccessQuestion& question,
                                           std::uint64_t at_ms) const;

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
    // Whether the last move wrote or erased a key that contains the text.
    [[nodiscard]] bool has_changed(std::string_view text) const;
    // The default rows of a rule table, such as the forms.
    [[nodiscard]] const std::map<std::string, wire::RuleRow, std::less<>>& rows(
        std::string_view table) const;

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
    [[nodiscard]] wire::StatementRecord statement(const std::string& id) const {
        return read<wire::StatementRecord>("statement/" + id);
    }
    [[nodiscard]] std::uint64_t balance(const std::string& party) const {
        return fen(read<wire::BalanceRecord>(keys::balance(party, "CNY")).amount());
    }

    // A check asks this last, once it has seen the loss that the waiver covers.
    [[nodiscard]] bool waives(Waiver waiver) const {
        return setup_.rules <= last_rules_of(waiver) && name_of(waiver) != setup_.unwaived;
    }
    [[nodiscard]] bool has_five_rules() const { return setup_.rules >= 4; }
    // The fields that players may set. Those of later versions are left out, so that a seed keeps its game.
    [[nodiscard]] std::vector<const google::protobuf::FieldDescriptor*> fields_of(
        const google::protobuf::Descriptor& type) const;
    // Likewise, how many of the enum's first values they may choose from.
    [[nodiscard]] int count_values(const google::protobuf::EnumDescriptor& type) const;
    [[nodiscard]] bool is_honest(const std::string& party) const {
        return !setup_.hostile.contains(party);
    }
    // Whether hostile players alone sign the move.
    [[nodiscard]] bool is_hostile(const Move& move) const;
    [[nodiscard]] const Setup& setup() const { return setup_; }
    [[nodiscard]] const Overlay& state() const { return world_.state(); }
    [[nodiscard]] const Chain& chain() const { return world_.chain(); }
    [[nodiscard]] std::uint64_t now_ms() const { return now_ms_; }
    // Grows with each accepted operation, so it can serve as a reference.
    [[nodiscard]] std::uint64_t transactions() const { return transactions_; }
    [[nodiscard]] std::uint64_t operations_tried() const { return operations_tried_; }

  private:
    friend class DryRun;

    template <typename Record>
    static Record parse(const std::optional<Bytes>& bytes) {
        Record record;
        SANQUAN_ASSERT(!bytes || record.ParseFromString(*bytes));
        return record;
    }
    void seal(Move& move) const;
    void seal_sale(wire::Operation& operation) const;
    Code run(Move& move, bool is_dry_run);
    Code check_invariants();

    Setup setup_;
    contracts::testing::World world_;
    std::uint64_t now_ms_ = contracts::testing::kStart;
    std::uint64_t transactions_ = 0;
    std::uint64_t operations_tried_ = 0;
    std::map<Bytes, std::optional<Bytes>> before_;
};

// Moves that are played on the board and taken back when the dry run ends. Each can use the ids that earlier ones made.
class DryRun {
  public:
    enum class From : std::uint8_t { kNow, kBeforeLastMove };
    struct Answer {
        Code code = Code::kOk;
        std::string subject;
        explicit operator bool() const { return code == Code::kOk; }
    };

    explicit DryRun(Board& board, From from = From::kNow);
    DryRun(const DryRun&) = delete;
    DryRun& operator=(const DryRun&) = delete;
    ~DryRun();

    Answer play(Move move);
    Answer play(std::string_view pattern, const std::vector<Word>& words) {
        return play(make_move(pattern, words));
    }
    void wait(std::uint64_t wait_ms) { play(make_wait(wait_ms)); }

    [[nodiscard]] const Board& board() const { return board_; }
    // Played for good, in this order and with nothing between them, they make the same ids again.
    [[nodiscard]] const Line& accepted() const { return accepted_; }

  private:
    Board& board_;
    std::uint64_t began_ms_;
    std::uint64_t transactions_;
    Line accepted_;
};

// The basis points of the asset that the parties own together.
std::uint64_t share_of(const wire::AssetRecord& asset, const Parties& parties);
// All owners as they sign a move: "OW1+US2".
std::string owners_of(const wire::AssetRecord& asset);
// The honest or the hostile ones among them. The largest comes first.
std::string honest_owners_of(const Board& board, const wire::AssetRecord& asset);
std::string hostile_owners_of(const Board& board, const wire::AssetRecord& asset);
// The first of those who sign a move.
std::string first_of(const std::string& signers);
// The authority of the sector that an asset's code names.
std::string authority_of(const std::string& asset);
std::string sector_of(const std::string& asset);
// Whether an office has ended the asset, and the appeal against that is undecided.
bool is_ruling_appealed(const Board& board, const std::string& asset);
// Whether an office has ended the asset or one of its sources, finally or not.
bool is_ended_by_office(const Board& board, const std::string& asset);
// The fen that the escrow of an order or a meter holds, and those that the last move took from it.
std::uint64_t in_escrow(const Board& board, const std::string& id);
std::uint64_t drawn_from_escrow(const Board& board, const std::string& id);
// The asset with `grant`, and its sources of every depth, each with the grant that it is used under.
std::map<std::string, std::string> sources_of(const Board& board, const std::string& asset,
                                              const std::string& grant);

Move make_application(const wire::OrderRecord& order);
// Every bid in the game opens like this.
Move make_reveal(const std::string& bidder, const std::string& tender);

}  // namespace sanquan::game
