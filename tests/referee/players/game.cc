#include "tests/referee/players/game.h"

#include <stdexcept>

#include "tests/unit/contracts/inbox_oracle.h"

namespace sanquan::referee::players {
namespace {

constexpr int kTurns = 48;

bool play_turns(const Game& game, WorldLedger& ledger, Audience audience) {
    Players players(game.book, ledger, audience);
    if (!players.play({"opening"})) {
        throw std::runtime_error("the opening was refused");
    }
    if (audience.log != nullptr) {
        audience.log->clear();
    }
    bool is_complete = true;
    for (const Turn& turn : game.turns) {
        is_complete &= players.play(turn);
    }
    return is_complete;
}

}  // namespace

// Each game favours some topics, because a harm often needs several rare moves of one topic.
std::vector<Turn> deal_turns(const Playbook& book, std::uint64_t seed) {
    game::Dice dice(seed);
    std::vector<const std::string*> deck;
    for (const auto& [topic, moves] : book.topics) {
        const std::uint64_t favour = dice.number({1, 1, 3, 9});
        for (const auto& [move, weight] : moves) {
            deck.insert(deck.end(), favour * weight, &move);
        }
    }
    std::vector<Turn> turns;
    for (const std::string& line : book.plays.at("first-turns")) {
        turns.push_back({parts_of(line).back(), 1 + dice.below(UINT64_MAX)});
    }
    for (int turn = 0; turn < kTurns; ++turn) {
        turns.push_back({*dice.pick(deck), 1 + dice.below(UINT64_MAX)});
    }
    return turns;
}

Report Game::judge(Texts* log) const {
    WorldLedger ledger(rules);
    Referee referee(ledger, whole_cast(), is_exact);
    Report report;
    report.is_complete = play_turns(*this, ledger, {.referee = &referee, .log = log});
    ledger.log_endings(log);
    std::vector<Finding> findings = referee.judge();
    if (!ledger.breach().empty()) {
        findings.push_back({Question::kValue, "invariant-broken", ledger.breach()});
    }
    for (const Finding& finding : findings) {
        report.findings.emplace(finding.kind, finding);
    }
    return report;
}

void Game::rehearse(Coverage& coverage) const {
    WorldLedger ledger(rules);
    play_turns(*this, ledger, {.coverage = &coverage});
}

std::string Game::compare_inboxes(std::set<std::string>& kinds) const {
    // Time alone makes and ends tasks, so most comparisons take place after a quiet spell.
    constexpr std::uint64_t kQuietDayMs = 86'400'000;
    constexpr std::uint64_t kTurnsPerComparison = 4;
    WorldLedger ledger(rules);
    Players players(book, ledger, {});
    contracts::testing::InboxOracle oracle;
    game::Dice dice(turns.back().seed);
    std::string difference = players.play({"opening"}) ? "" : "the opening was refused";
    for (auto turn = turns.begin(); turn != turns.end() && difference.empty(); ++turn) {
        players.play(*turn);
        oracle.follow(ledger.written(), ledger.chain());
        if (dice.one_in(kTurnsPerComparison)) {
            const TimeMs time{ledger.now_ms() +
                              (dice.number({0, 0, 0, 2, 13, 27, 350}) * kQuietDayMs)};
            difference = oracle.difference(ledger.written(), ledger.chain(), ledger.height(), time);
        }
    }
    kinds.insert(oracle.kinds().begin(), oracle.kinds().end());
    return difference;
}

void Game::shrink(const std::string& kind) {
    for (const std::ptrdiff_t stride : {16, 4, 1, 1}) {
        for (std::ptrdiff_t end = std::ssize(turns); end >= stride; end -= stride) {
            Game shorter = *this;
            shorter.turns.erase(shorter.turns.begin() + end - stride, shorter.turns.begin() + end);
            if (shorter.judge().findings.contains(kind)) {
                turns = std::move(shorter.turns);
            }
        }
    }
}

}  // namespace sanquan::referee::players
