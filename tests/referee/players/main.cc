// sanquan_referee: plays random games and known harms before the referee (../README.md).
#include <unistd.h>

#include <csignal>
#include <iostream>

#include "ledger/base/number.h"
#include "tests/game/move.h"
#include "tests/referee/players/game.h"

namespace sanquan::referee::players {
namespace {

// The known harms are those of this version, and the plays use its operations.
constexpr RulesVersion kHarmfulRules = 4;
// The first version that promises the three rules of subscriptions.
constexpr RulesVersion kExactRules = 6;
constexpr std::uint64_t kHarmsFlaggedMin = 18;

constexpr std::string_view kUsage = R"(usage: sanquan_referee [OPTION]...
  --rules N       play under this rules version, from 4 on (default: the newest)
  --three-rules   judge version 5 by the three rules of subscriptions too
  --seeds A[..B]  play one game for each seed (default: 1..100)
  --kind KIND     report only this kind of finding
  --expect NAME   succeed as soon as every question or kind that is named so has a finding
  --harm NAME     replay this known harm, or `all`; version 4 must show it, and later ones nothing
  --coverage      succeed as soon as every operation and option has been accepted
  --inboxes       compare the tasks that the index finds with those of a full scan
  --brief         print no lines of play
  --whole         print every game in full, with its refusals and endings
  --plays FOLDER  read the plays from this folder
Exit status: 0 as expected, 1 not as expected, 2 a wrong option or a mistake in a play.
)";

struct Options {
    RulesVersion rules = kNewestRules;
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 100;
    std::string kind;
    std::set<std::string> expected;
    std::string harm;
    std::string plays = SANQUAN_PLAYS;
    bool counts_coverage = false;
    bool compares_inboxes = false;
    bool is_brief = false;
    bool is_whole = false;
    bool asks_three_rules = false;

    [[nodiscard]] bool is_exact() const { return asks_three_rules || rules >= kExactRules; }
};

bool read_value(const std::string& name, std::string value, Options& options) {
    if (name == "--rules") {
        options.rules = parse_whole<RulesVersion>(value).value_or(0);
    } else if (name == "--seeds") {
        options.first_seed = parse_whole<std::uint32_t>(take(value, "..")).value_or(0);
        options.last_seed =
            value.empty() ? options.first_seed : parse_whole<std::uint32_t>(value).value_or(0);
    } else if (name == "--kind") {
        options.kind = value;
    } else if (name == "--expect") {
        options.expected.insert(value);
    } else if (name == "--harm") {
        options.harm = value;
    } else if (name == "--plays") {
        options.plays = value;
    } else {
        return false;
    }
    return options.rules >= kHarmfulRules && options.rules <= kNewestRules &&
           options.first_seed > 0 && options.first_seed <= options.last_seed;
}

std::optional<Options> read_options(const Texts& words) {
    Options options;
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (words[i] == "--coverage") {
            options.counts_coverage = true;
        } else if (words[i] == "--three-rules") {
            options.asks_three_rules = true;
        } else if (words[i] == "--inboxes") {
            options.compares_inboxes = true;
        } else if (words[i] == "--brief") {
            options.is_brief = true;
        } else if (words[i] == "--whole") {
            options.is_whole = true;
        } else if (i + 1 < words.size() && read_value(words[i], words[i + 1], options)) {
            ++i;
        } else {
            return std::nullopt;
        }
    }
    return options;
}

Report print_game(const Game& game, bool with_refusals) {
    Texts log;
    Report report = game.judge(&log);
    for (const std::string& line : log) {
        if (with_refusals || (!line.starts_with("try ") && !line.starts_with("//"))) {
            std::cout << "  " << line << '\n';
        }
    }
    for (const auto& [kind, finding] : report.findings) {
        std::cout << game::fill("  // %: %\n", {kind, finding.story});
    }
    return report;
}

// A failed assertion in a rule would stop every node, so it is a finding too and needs its seed.
std::string last_words;

Game begin_game(const Playbook& book, const Options& options, std::uint64_t seed) {
    last_words =
        game::fill("To repeat this: sanquan_referee --rules % --seeds %\n", {options.rules, seed});
    std::signal(SIGABRT, [](int) {
        [[maybe_unused]] const auto written =
            write(STDERR_FILENO, last_words.data(), last_words.size());
    });
    return {book, options.rules, deal_turns(book, seed), options.is_exact()};
}

bool search(const Playbook& book, const Options& options) {
    std::set<std::string> open = options.expected;
    std::map<std::string, std::uint64_t> found;
    std::uint64_t seed = options.first_seed;
    for (; seed <= options.last_seed && (options.expected.empty() || !open.empty()); ++seed) {
        const Game game = begin_game(book, options, seed);
        const Report report =
            options.is_whole ? print_game(game, /*with_refusals=*/true) : game.judge();
        for (const auto& [kind, finding] : report.findings) {
            if (!options.kind.empty() && kind != options.kind) {
                continue;
            }
            const std::string question(name_of(finding.question));
            open.erase(question);
            open.erase(kind);
            std::cout << game::fill("--seeds % --kind % (%): %\n",
                                    {seed, kind, question, finding.story});
            if (++found[kind] == 1 && !options.is_brief && !options.is_whole) {
                Game shortest = game;
                shortest.shrink(kind);
                print_game(shortest, /*with_refusals=*/false);
            }
        }
    }
    std::cout << game::fill("% games under rules version %\n",
                            {seed - options.first_seed, options.rules});
    for (const auto& [kind, games] : found) {
        std::cout << game::fill("found % in %\n", {kind, games});
    }
    for (const std::string& name : open) {
        std::cout << "missed " << name << '\n';
    }
    return options.expected.empty() ? found.empty() : open.empty();
}

bool cover(const Playbook& book, const Options& options) {
    Coverage coverage(book.unplayed);
    const std::size_t wanted = coverage.missing().size();
    std::uint64_t seed = options.first_seed;
    for (; seed <= options.last_seed && !coverage.missing().empty(); ++seed) {
        begin_game(book, options, seed).rehearse(coverage);
    }
    std::cout << (options.is_brief ? "" : coverage.answers());
    for (const std::string& name : coverage.missing()) {
        std::cout << "never accepted: " << name << '\n';
    }
    std::cout << game::fill(
        "% games used % of % operations and options\n",
        {seed - options.first_seed, wanted - coverage.missing().size(), wanted});
    return coverage.missing().empty();
}

bool compare_inboxes(const Playbook& book, const Options& options) {
    std::set<std::string> kinds;
    bool are_same = true;
    for (std::uint64_t seed = options.first_seed; seed <= options.last_seed; ++seed) {
        if (const auto odd = begin_game(book, options, seed).compare_inboxes(kinds); !odd.empty()) {
            std::cout << game::fill("--inboxes --seeds %: %\n", {seed, odd});
            are_same = false;
        }
    }
    std::cout << game::fill("compared % kinds of task:", {kinds.size()});
    for (const std::string& kind : kinds) {
        std::cout << ' ' << kind;
    }
    std::cout << '\n';
    return are_same && !kinds.empty();
}

bool replay_harms(const Playbook& book, const Options& options) {
    const bool is_harmful = options.rules == kHarmfulRules;
    const bool plays_all = options.harm == "all";
    if (!plays_all && !book.harms.contains(options.harm)) {
        throw std::runtime_error("there is no harm " + options.harm);
    }
    bool are_right = true;
    std::uint64_t flagged = 0;
    for (const auto& [name, kind] : book.harms) {
        if (!plays_all && name != options.harm) {
            continue;
        }
        const Game game{book, options.rules, {{name}}, options.is_exact()};
        const auto [findings, is_complete] = game.judge();
        const bool is_right = is_complete && (is_harmful ? kind.empty() || findings.contains(kind)
                                                         : findings.empty());
        std::cout << (is_right ? "right " : "WRONG ") << name
                  << (is_complete ? ":" : " (cut short):");
        for (const auto& [found, finding] : findings) {
            std::cout << ' ' << found;
        }
        std::cout << '\n';
        if (!options.is_brief && (!is_right || !plays_all)) {
            print_game(game, /*with_refusals=*/true);
        }
        are_right &= is_right;
        flagged += findings.count(kind);
    }
    std::cout << game::fill("known harms flagged: %\n", {flagged});
    return are_right && (!is_harmful || !plays_all || flagged >= kHarmsFlaggedMin);
}

int run_program(const Texts& words) {
    const auto options = read_options(words);
    if (!options) {
        std::cerr << kUsage;
        return 2;
    }
    std::cout << std::unitbuf;
    const Playbook book = load_playbook(options->plays);
    if (!options->harm.empty()) {
        return replay_harms(book, *options) ? 0 : 1;
    }
    if (options->compares_inboxes) {
        return compare_inboxes(book, *options) ? 0 : 1;
    }
    return (options->counts_coverage ? cover : search)(book, *options) ? 0 : 1;
}

}  // namespace
}  // namespace sanquan::referee::players

int main(int argc, char** argv) {
    try {
        return sanquan::referee::players::run_program({argv + 1, argv + argc});
    } catch (const std::exception& error) {
        std::cerr << "sanquan_referee: " << error.what() << '\n'
                  << sanquan::referee::players::last_words;
        return 2;
    }
}
