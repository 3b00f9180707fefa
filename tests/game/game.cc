#include "tests/game/game.h"

#include <algorithm>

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
std::optional<Finding> replay(const Setup& setup, const Line& line, const std::string& name) {
    Board board(setup);
    Checker checker(board, name);
    Renamed renamed;
    Line played;
    for (const Move& original : line) {
        Move move = original;
        rename_ids(move.operation, renamed);
        const Code code = board.play(move);
        if (const Harms harms = checker.judge(move, code); !harms.empty()) {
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

}  // namespace

Game play_game(RulesVersion rules, std::uint64_t seed, Tally& tally, bool has_upgrade) {
    Dice dice(seed);
    Game game{{has_upgrade ? rules - 1 : rules, choose_villains(dice)}, {}};
    game.setup.has_policy = game.setup.rules > kFirstRules && dice.one_in(4);
    Board board(game.setup);
    Guide guide(board, dice);
    Villains villains(board, dice, guide);
    Checker checker(board, has_upgrade ? kInvariantBroken : "");
    const std::size_t upgrade_at =
        has_upgrade ? dice.below(kBlocksPerGame * 2 / 3) : kBlocksPerGame;
    const Line opening = make_opening();
    Line line;
    for (std::size_t block = 0; block < kBlocksPerGame; ++block) {
        Move move =
            block < opening.size() ? opening[block] : villains.interfere(guide.next(), line);
        if (block == upgrade_at) {
            move = make_wait(1);
            move.upgrades = true;
        }
        const Code code = board.play(move);
        line.push_back(move);
        for (const Harm& harm : checker.judge(move, code)) {
            if (!game.findings.contains(harm.name)) {
                game.findings[harm.name] = {harm, line};
            }
        }
        if (code == Code::kOk) {
            villains.watch(move);
        } else {
            line.pop_back();
        }
        for (const auto* kind : fields_set(move.operation)) {
            ++tally.operations;
            ++tally.answers[kind->name()][code];
        }
    }
    tally.blocks += kBlocksPerGame;
    tally.operations_tried += board.operations_tried();
    return game;
}

Finding shrink(const Setup& setup, Finding finding) {
    for (std::ptrdiff_t span = std::ssize(finding.line) / 4 + 1; span > 0;) {
        const std::size_t moves = finding.line.size();
        for (std::ptrdiff_t at = 0; at + span < std::ssize(finding.line);) {
            Line shorter = finding.line;
            shorter.erase(shorter.begin() + at, shorter.begin() + at + span);
            if (auto found = replay(setup, shorter, finding.harm.name)) {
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
