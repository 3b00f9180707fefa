#include "tests/game/game.h"

#include <algorithm>
#include <deque>

#include "tests/game/calls.h"
#include "tests/game/guide.h"
#include "tests/game/villains.h"

namespace sanquan::game {
namespace {

constexpr std::size_t kBlocksPerGame = 700;

using Renamed = std::map<std::string, std::string>;

void rename_ids(wire::Operation& operation, const Renamed& renamed) {
    const auto current = [&](const std::string& text) {
        const std::size_t id_at = text.rfind('/') + 1;
        const auto id = renamed.find(text.substr(id_at));
        return id == renamed.end() ? text : text.substr(0, id_at) + id->second;
    };
    walk(operation, [&](google::protobuf::Message& message) {
        const auto& access = *message.GetReflection();
        for (const auto* field : fields_set(message)) {
            if (field->type() != google::protobuf::FieldDescriptor::TYPE_STRING) {
                continue;
            }
            if (!field->is_repeated()) {
                access.SetString(&message, field, current(access.GetString(message, field)));
                continue;
            }
            for (int i = 0; i < access.FieldSize(message, field); ++i) {
                access.SetRepeatedString(&message, field, i,
                                         current(access.GetRepeatedString(message, field, i)));
            }
        }
    });
}

// Plays the line on a new board, up to the named harm, and leaves out what is refused now.
std::optional<Finding> replay(const Setup& setup, const Line& line, const Harm& harm) {
    Board board(setup);
    Checker checker(board, {harm.name});
    Renamed renamed;
    Line played;
    for (const Move& original : line) {
        Move move = original;
        rename_ids(move.operation, renamed);
        const Code code = board.play(move);
        if (const Harms harms = checker.judge(move, code);
            !harms.empty() && harms.front().cause == harm.cause) {
            played.push_back(move);
            return Finding{harms.front(), played};
        }
        if (code == Code::kOk) {
            renamed.emplace(original.subject, move.subject);
            renamed.emplace(original.licence, move.licence);
            renamed.erase("");
            played.push_back(std::move(move));
        }
    }
    return std::nullopt;
}

// Decides whose turn it is. A plot runs without interruption, because its moves name each other's ids.
class Players {
  public:
    Players(Board& board, Dice& dice, WaysTaken& taken)
        : dice_(dice),
          guide_(board, dice),
          villains_(board, dice, guide_, taken),
          // Version 1 lacks most of the ways, and a game without plots goes deeper into ordinary trade.
          has_plots_(board.setup().rules > kFirstRules &&
                     (board.setup().is_market || !dice.one_in(6))) {
        const Line opening = make_opening(board);
        planned_.assign(opening.begin(), opening.end());
    }

    Move next(const Line& history) {
        if (planned_.empty() && has_plots_ && dice_.one_in(4)) {
            const Line plot = villains_.plot();
            planned_.assign(plot.begin(), plot.end());
        }
        if (planned_.empty()) {
            return villains_.interfere(guide_.next(), history);
        }
        Move move = std::move(planned_.front());
        planned_.pop_front();
        return move;
    }

    void hear(const Move& move, Code answer) {
        answer == Code::kOk ? villains_.watch(move) : planned_.clear();
    }
    [[nodiscard]] bool is_idle() const { return planned_.empty(); }

  private:
    Dice& dice_;
    Guide guide_;
    Villains villains_;
    bool has_plots_;
    std::deque<Move> planned_;
};

}  // namespace

Game play_game(const Terms& terms, std::uint64_t seed, Tally& tally) {
    Dice dice(seed);
    Game game;
    game.setup.rules = terms.has_upgrade ? terms.rules - 1 : terms.rules;
    game.setup.hostile = choose_villains(dice, game.setup.rules);
    game.setup.has_policy = game.setup.rules > kFirstRules && dice.one_in(2);
    game.setup.is_market = game.setup.rules >= kFirstRulesWithCalls && seed % 3 == 1;
    game.setup.unwaived = terms.unwaived;
    Board board(game.setup);
    Players players(board, dice, tally.ways);
    Checker checker(board, terms.harms);
    const std::size_t upgrade_at = terms.has_upgrade ? dice.below(kBlocksPerGame * 2 / 3) : 0;
    Line line;
    for (std::size_t block = 0; block < kBlocksPerGame; ++block) {
        const bool upgrades =
            board.setup().rules < terms.rules && block >= upgrade_at && players.is_idle();
        Move move = upgrades ? make_wait(1) : players.next(line);
        move.upgrades = upgrades;
        const Code code = board.play(move);
        line.push_back(move);
        for (const Harm& harm : checker.judge(move, code)) {
            if (!game.findings.contains(harm.title())) {
                game.findings[harm.title()] = {harm, line};
            }
        }
        players.hear(move, code);
        if (code != Code::kOk) {
            line.pop_back();
        }
        for (const auto* kind : fields_set(move.operation)) {
            ++tally.operations;
            ++tally.answers[kind->name()][code];
        }
    }
    tally.blocks += kBlocksPerGame;
    tally.operations_tried += board.operations_tried();
    game.line = std::move(line);
    return game;
}

Finding shrink(const Setup& setup, Finding finding) {
    for (std::ptrdiff_t span = std::ssize(finding.line) / 4 + 1; span > 0;) {
        const std::size_t moves = finding.line.size();
        for (std::ptrdiff_t at = 0; at + span < std::ssize(finding.line);) {
            Line shorter = finding.line;
            shorter.erase(shorter.begin() + at, shorter.begin() + at + span);
            if (auto found = replay(setup, shorter, finding.harm)) {
                finding = std::move(*found);
            } else {
                at += span;
            }
        }
        if (span > 1 || finding.line.size() == moves) {
            span /= 2;
        }
    }
    return finding;
}

}  // namespace sanquan::game
