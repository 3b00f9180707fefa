// sanquan_sim: runs seeds, prints one line per failure with the command that replays it.
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>
#include <tuple>

#include "consensus/rules.h"
#include "tests/sim/drills.h"
#include "tests/sim/simulator.h"

namespace {

using namespace sanquan::sim;
using sanquan::consensus::Rule;

bool suspend(const std::string& number) {
    const std::map<std::string, Rule> rules{
        {"5.4", Rule::kNextPage},
        {"9.1", Rule::kAbstainAfterLoss},
        {"9.10", Rule::kSureByBoundary},
        {"12.1", Rule::kNoPostdating},
        {"12.2", Rule::kSmallestStep},
        {"12.3", Rule::kNoBackdating},
        {"12.4", Rule::kFollowOtherClocks},
        {"12.5", Rule::kShortDoubt},
        {"12.6", Rule::kForgivePause},
        {"13.1", Rule::kPace},
        {"13.2", Rule::kForgetOldVotes},
        {"13.3", Rule::kEmptyWhenStalled},
        {"13.4", Rule::kAnchor},
    };
    if (!rules.contains(number)) {
        return false;
    }
    set_enforced(rules.at(number), false);
    return true;
}

constexpr std::uint16_t kSizes[] = {7, 4, 4, 5, 4, 7, 4, 6};

struct Arguments {
    std::uint64_t first = 1;
    std::uint64_t last = 20;
    std::uint16_t nodes = 0;    // 0: those of kSizes in turn
    std::uint64_t seconds = 0;  // 0: exactly the seeds given; else until the time is over
    std::uint64_t ticks = 3'000;
    bool trace = false;
    bool twice = false;
    bool crash_steps = false;
    std::uint64_t crash_step = 0;
    bool crash_after = false;
    const Drill* drill = nullptr;
    std::string without;
};

int usage() {
    std::fprintf(
        stderr,
        "usage: sanquan_sim [--seeds A..B] [--nodes 4..7] [--seconds S | --minutes M] [--ticks T]\n"
        "                   [--twice] [--trace] [--crash-steps | --crash-step K [--crash-after]]\n"
        "                   [--drill NAME] [--without RULE]\n"
        "  --drill    one accident of drills.cc; prints the worst figure of all seeds\n"
        "  --without  switches a rule of SPEC.md off, and succeeds at the first violation\n"
        "  --seconds  goes on with further seeds until the time is over\n"
        "  --crash-steps  no trouble but one crash, in a run for each durable step, before and "
        "after it\n"
        "  --twice    runs every seed twice and compares the trace hashes\n"
        "  --trace    prints every event\n");
    return 2;
}

bool parse(int argc, char** argv, Arguments& out) {
    for (int i = 1; i < argc; ++i) {
        const std::string flag = argv[i];
        if (flag == "--trace") {
            out.trace = true;
        } else if (flag == "--twice") {
            out.twice = true;
        } else if (flag == "--crash-steps") {
            out.crash_steps = true;
        } else if (flag == "--crash-after") {
            out.crash_after = true;
        } else if (i + 1 >= argc) {
            return false;
        } else {
            const std::string value = argv[++i];
            if (flag == "--seeds") {
                const auto dots = value.find("..");
                out.first = std::strtoull(value.c_str(), nullptr, 10);
                out.last = dots == std::string::npos
                               ? out.first
                               : std::strtoull(value.c_str() + dots + 2, nullptr, 10);
            } else if (flag == "--nodes") {
                out.nodes = static_cast<std::uint16_t>(std::strtoul(value.c_str(), nullptr, 10));
            } else if (flag == "--seconds") {
                out.seconds = std::strtoull(value.c_str(), nullptr, 10);
            } else if (flag == "--minutes") {
                out.seconds = 60 * std::strtoull(value.c_str(), nullptr, 10);
            } else if (flag == "--crash-step") {
                out.crash_step = std::strtoull(value.c_str(), nullptr, 10);
            } else if (flag == "--drill") {
                const auto drill = std::ranges::find_if(
                    drills(), [&](const Drill& one) { return value == one.name; });
                if (drill == drills().end()) {
                    return false;
                }
                out.drill = &*drill;
            } else if (flag == "--without" && suspend(value)) {
                out.without = value;
            } else if (flag == "--ticks") {
                out.ticks = std::strtoull(value.c_str(), nullptr, 10);
            } else {
                return false;
            }
        }
    }
    return out.first <= out.last;
}

struct Totals {
    std::uint64_t runs = 0, failures = 0, events = 0, crashes = 0, blocks = 0, evidence = 0,
                  epochs = 0, lost = 0, orders = 0, figure = 0;
};

std::string replay_line(const SimOptions& options, const Arguments& arguments) {
    std::string line = "  replay: sanquan_sim --seeds " + std::to_string(options.seed) +
                       " --nodes " + std::to_string(options.nodes) + " --ticks " +
                       std::to_string(options.trouble_ticks);
    if (options.steady) {
        line += " --crash-step " + std::to_string(options.crash_step) +
                (options.crash_after ? " --crash-after" : "");
    }
    if (options.drill != nullptr) {
        line += std::string(" --drill ") + options.drill->name;
    }
    if (!arguments.without.empty()) {
        line += " --without " + arguments.without;
    }
    return line + " --trace\n";
}

// A failed assertion ends the process. Without this line, nobody would know in which of many runs.
std::string current_replay;

void print_replay_on_abort(int number) {
    std::ignore = write(STDERR_FILENO, current_replay.data(), current_replay.size());
    std::signal(number, SIG_DFL);
    std::raise(number);
}

SimResult run_one(const SimOptions& options, const Arguments& arguments, Totals& totals) {
    current_replay = replay_line(options, arguments);
    auto result = Simulator(options).run();
    if (arguments.twice && Simulator(options).run().trace_hash != result.trace_hash) {
        result.violations.push_back("determinism: the same seed gave another trace");
    }
    ++totals.runs;
    totals.events += result.events;
    totals.crashes += result.crashes;
    totals.blocks += result.height;
    totals.evidence += result.evidence;
    totals.epochs += result.epochs;
    totals.lost += result.lost_logs;
    totals.orders += result.restart_orders;
    totals.figure = std::max(totals.figure, result.figure);
    if (!result.violations.empty()) {
        ++totals.failures;
        std::printf("FAILED seed=%llu nodes=%u villain=%s trace=%016llx\n  %s\n%s",
                    static_cast<unsigned long long>(options.seed), options.nodes,
                    result.villain.c_str(), static_cast<unsigned long long>(result.trace_hash),
                    result.violations.front().c_str(), current_replay.c_str());
    }
    return result;
}

// The run without a crash tells how many durable steps there are.
void run_crash_steps(SimOptions options, const Arguments& arguments, Totals& totals) {
    options.steady = true;
    const std::uint64_t steps = run_one(options, arguments, totals).durable_steps;
    for (options.crash_step = 1; options.crash_step <= steps; ++options.crash_step) {
        for (const bool after : {false, true}) {
            options.crash_after = after;
            run_one(options, arguments, totals);
        }
    }
}

}  // namespace

int main(int argc, char** argv) {
    Arguments arguments;
    if (!parse(argc, argv, arguments)) {
        return usage();
    }
    std::setvbuf(stdout, nullptr, _IOLBF, 0);
    std::signal(SIGABRT, print_replay_on_abort);
    const auto start = std::chrono::steady_clock::now();
    const auto seconds_passed = [&start] {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    };
    Totals totals;
    for (std::uint64_t seed = arguments.first; arguments.without.empty() || totals.failures == 0;
         ++seed) {
        if (arguments.seconds > 0 ? seconds_passed() > static_cast<double>(arguments.seconds)
                                  : seed > arguments.last) {
            break;
        }
        SimOptions options;
        options.seed = seed;
        options.nodes = arguments.nodes != 0 ? arguments.nodes : kSizes[seed % std::size(kSizes)];
        options.drill = arguments.drill;
        options.trouble_ticks = arguments.ticks;
        options.trace = arguments.trace;
        options.steady = arguments.crash_step > 0;
        options.crash_step = arguments.crash_step;
        options.crash_after = arguments.crash_after;
        if (arguments.crash_steps) {
            run_crash_steps(options, arguments, totals);
        } else {
            run_one(options, arguments, totals);
        }
    }
    std::printf(
        "%llu runs, %llu failed: %llu events, %llu blocks, %llu crashes, %llu lost logs, %llu "
        "epochs, %llu restart orders, "
        "%llu pieces of evidence, %.1f s\n",
        static_cast<unsigned long long>(totals.runs),
        static_cast<unsigned long long>(totals.failures),
        static_cast<unsigned long long>(totals.events),
        static_cast<unsigned long long>(totals.blocks),
        static_cast<unsigned long long>(totals.crashes),
        static_cast<unsigned long long>(totals.lost),
        static_cast<unsigned long long>(totals.epochs),
        static_cast<unsigned long long>(totals.orders),
        static_cast<unsigned long long>(totals.evidence), seconds_passed());
    if (const Drill* drill = arguments.drill) {
        std::printf("%s: %llu %s\n", drill->name, static_cast<unsigned long long>(totals.figure),
                    drill->unit);
    }
    return (totals.failures == 0) == arguments.without.empty() && totals.runs > 0 ? 0 : 1;
}
