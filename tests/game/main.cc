// sanquan_game: searches for lines of play that harm an honest party (README.md).
//
// Standard output is a table file. Progress and figures go to standard error.
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <iostream>

#include "ledger/base/number.h"
#include "tests/game/calls.h"
#include "tests/game/table.h"

namespace sanquan::game {
namespace {

constexpr std::string_view kUsage = R"(usage: sanquan_game [OPTION]...
  --rules N       play under this rules version (default: the newest)
  --seeds A[..B]  play one game for each seed (default: 1..50)
  --seconds S     play from seed A on until the time is over
  --upgrade       begin one version earlier, upgrade midway, and check only the invariants
  --harm NAME     look only for this harm; NAME:OPERATION also names the operation that completes it
  --expect NAME   like --harm, but succeed as soon as all that are named so have been found
  --expect-known  expect every harm that the checker knows under these rules
  --no-waiver W   count the loss that this waiver lets pass (tests/game/waivers.def)
  --brief         name each harm without its line of play
  --answers       count the answers to each kind of operation, and the ways that were taken
Exit status: 0 no harm, 1 a harm (with --expect: an expected harm was missed), 2 wrong options.
)";

struct Options {
    std::uint64_t rules = kNewestRules;
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 50;
    std::uint64_t seconds = 0;
    std::set<std::string> harms;
    std::string unwaived;
    bool expects = false;
    bool upgrade = false;
    bool brief = false;
    bool answers = false;
};

std::string kind_of(std::string_view title) {
    return std::string(title.substr(0, title.find(':')));
}

bool parse_number(std::string_view text, std::uint64_t& number) {
    const auto parsed = parse_whole<std::uint64_t>(text);
    number = parsed.value_or(number);
    return parsed.has_value();
}

bool parse_value(std::string_view name, std::string_view value, Options& options) {
    if (name == "--seeds") {
        const auto dots = value.find("..");
        return parse_number(value.substr(0, dots), options.first_seed) &&
               parse_number(dots == std::string_view::npos ? value : value.substr(dots + 2),
                            options.last_seed) &&
               options.first_seed <= options.last_seed;
    }
    if (name == "--rules") {
        return parse_number(value, options.rules) && options.rules >= kFirstRules &&
               options.rules <= kNewestRules;
    }
    if (name == "--harm" || name == "--expect") {
        options.expects |= name == "--expect";
        options.harms.emplace(value);
        return harms_under(kNewestRules).contains(kind_of(value));
    }
    if (name == "--no-waiver") {
        options.unwaived = value;
        return std::ranges::count(kWaivers, value, &WaiverText::name) == 1;
    }
    return name == "--seconds" && parse_number(value, options.seconds);
}

std::optional<Options> parse_options(const std::vector<std::string_view>& words) {
    Options options;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string_view name = words[i];
        if (name == "--expect-known") {
            options.expects = true;
        } else if (name == "--upgrade") {
            options.upgrade = true;
        } else if (name == "--brief") {
            options.brief = true;
        } else if (name == "--answers") {
            options.answers = true;
        } else if (i + 1 < words.size() && parse_value(name, words[i + 1], options)) {
            ++i;
        } else {
            return std::nullopt;
        }
    }
    if (options.expects && options.harms.empty()) {
        options.harms = harms_under(static_cast<RulesVersion>(options.rules));
        options.harms.erase(kInvariantBroken);
    }
    return options.upgrade && options.rules == kFirstRules ? std::nullopt : std::optional(options);
}

std::string command_for(const Options& options, std::uint64_t seed) {
    return fill("sanquan_game --rules %%% --seeds %",
                {options.rules, options.upgrade ? " --upgrade" : "",
                 options.unwaived.empty() ? "" : " --no-waiver " + options.unwaived, seed});
}

// `open` holds the harms that are still looked for. If it is empty, all are.
Terms terms_of(const Options& options, const std::set<std::string>& open) {
    Terms terms;
    terms.rules = static_cast<RulesVersion>(options.rules);
    terms.has_upgrade = options.upgrade;
    terms.unwaived = options.unwaived;
    terms.harms = harms_under(terms.rules);
    std::erase_if(terms.harms, [&](const std::string& name) {
        // The older rules did harm, so a game with an upgrade checks only the invariants.
        return options.upgrade ? name != kInvariantBroken
                               : !open.empty() && std::ranges::count(open, name, kind_of) == 0;
    });
    return terms;
}

void print_finding(const Options& options, std::uint64_t seed, const Setup& setup,
                   const Finding& finding) {
    std::cout << fill("// % --harm %\n", {command_for(options, seed), finding.harm.title()})
              << std::flush;
    std::cout << (options.brief ? "//   " + finding.harm.what
                                : make_table(setup, shrink(setup, finding)))
              << std::endl;
}

// The same harm by the same operation may have another cause, so its seed must not be lost.
void print_repeat(const Options& options, std::uint64_t seed, const Harm& harm) {
    std::cout << fill("// again: % --harm % (%)\n",
                      {command_for(options, seed), harm.title(), harm.what})
              << std::flush;
}

void print_answers(const Tally& tally) {
    for (const auto& [operation, answers] : tally.answers) {
        std::cerr << operation << ':';
        for (const auto& [code, count] : answers) {
            std::cerr << ' ' << text(code) << ' ' << count;
        }
        std::cerr << '\n';
    }
    for (const auto& [way, count] : tally.ways) {
        std::cerr << fill("way \"%\": %\n", {way, count});
    }
}

void print_figures(const Tally& tally, std::uint64_t games, std::uint64_t passed_ms) {
    const auto rate = [&](std::uint64_t count) { return count * kSecondMs / (passed_ms + 1); };
    std::cerr << fill(
        "% s: % games, % blocks (%/s), % operations (%/s), and % tried by the checker (%/s)\n",
        {passed_ms / kSecondMs, games, tally.blocks, rate(tally.blocks), tally.operations,
         rate(tally.operations), tally.operations_tried, rate(tally.operations_tried)});
}

// Rules that refuse everything would harm nobody, so a longer search must also have seen trade.
bool has_traded(Tally& tally, const Options& options) {
    std::vector operations{"settle_order", "record_use",       "trade_ownership",
                           "sign_draft",   "aggregate_assets", "issue_voucher"};
    if (options.rules > kFirstRules && !options.upgrade) {
        operations.insert(operations.end(),
                          {"transfer_shares", "sign_agreement", "make_statement"});
    }
    if (options.rules >= kFirstRulesWithCalls && !options.upgrade) {
        operations.insert(operations.end(), {"open_meter", "claim_meter", "close_meter"});
    }
    if (options.rules > kFirstRulesWithCalls && !options.upgrade) {
        operations.insert(operations.end(),
                          {"order_ownership", "settle_deposit", "refer_complaint",
                           "withdraw_complaint", "refund_order", "make_private_offer"});
    }
    for (const char* operation : operations) {
        if (tally.answers[operation][Code::kOk] == 0) {
            std::cerr << "No " << operation
                      << " was accepted. Run again with --answers to see why.\n";
            return false;
        }
    }
    return true;
}

// A failed assertion in a rule would stop every node, so it is a finding too and needs its seed.
void name_seed_on_abort(const Options& options, std::uint64_t seed) {
    static std::string last_words;
    last_words = fill("To repeat this: %\n", {command_for(options, seed)});
    std::signal(SIGABRT, [](int) {
        [[maybe_unused]] const auto written =
            write(STDERR_FILENO, last_words.data(), last_words.size());
    });
}

int search(const Options& options) {
    constexpr std::uint64_t kGamesWithTrade = 30;
    const auto start = std::chrono::steady_clock::now();
    std::set<std::string> open = options.harms;
    std::map<std::string, std::uint64_t> found;
    Tally tally;
    std::uint64_t games = 0;
    std::uint64_t report_ms = 2 * kSecondMs;
    for (bool is_over = false; !is_over;) {
        const std::uint64_t seed = options.first_seed + games++;
        name_seed_on_abort(options, seed);
        const Game game = play_game(terms_of(options, open), seed, tally);
        for (const auto& [title, finding] : game.findings) {
            if (!options.harms.empty() && !open.contains(title) &&
                !open.contains(finding.harm.name)) {
                continue;
            }
            if (++found[title] == 1) {
                print_finding(options, seed, game.setup, finding);
            } else {
                print_repeat(options, seed, finding.harm);
            }
            if (options.expects) {
                open.erase(title);
                open.erase(finding.harm.name);
            }
        }
        const auto passed_ms = static_cast<std::uint64_t>(
            (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds(1));
        is_over = (options.expects && open.empty()) ||
                  (options.seconds > 0 ? passed_ms / kSecondMs >= options.seconds
                                       : seed == options.last_seed);
        if (is_over || passed_ms >= report_ms) {
            print_figures(tally, games, passed_ms);
            report_ms = passed_ms + 10 * kSecondMs;
        }
    }
    if (options.answers) {
        print_answers(tally);
    }
    for (const auto& [name, count] : found) {
        std::cerr << fill("found % in % of % games\n", {name, count, games});
    }
    if (options.expects) {
        for (const std::string& name : open) {
            std::cerr << "missed " << name << '\n';
        }
        return open.empty() ? 0 : 1;
    }
    return found.empty() && (games < kGamesWithTrade || has_traded(tally, options)) ? 0 : 1;
}

}  // namespace
}  // namespace sanquan::game

int main(int argc, char** argv) {
    const auto options = sanquan::game::parse_options({argv + 1, argv + argc});
    if (!options) {
        std::cerr << sanquan::game::kUsage;
        return 2;
    }
    return sanquan::game::search(*options);
}
