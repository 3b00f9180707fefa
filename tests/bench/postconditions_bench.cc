// sanquan_measure postconditions: what the postconditions cost. Two successive rules versions execute the same blocks in turn, with the policy, on one
// thread and with the state in memory. Figures are per second of processor time.
// To count instructions, run it under callgrind with --toggle-collect='*apply_block*' --dump-after='*_all()' and --rounds 1.
#include <array>

#include "network-config/packaging/training/market.h"
#include "tests/bench/bench_report.h"
#include "tests/bench/options.h"

int measure_postconditions(int argc, char** argv) {
    using sanquan::training::Market;
    bool json = false;
    std::size_t rounds = 40;
    sanquan::bench::parse_options(argc, argv, "Executes sales and orders under two rules versions.",
                                  {{"--json", &json, "One JSON object per line"},
                                   {"--rounds", &rounds, "Rounds of 500 sales and 500 licences"}});
    Market older(sanquan::kNewestRules - 1);
    Market newer(sanquan::kNewestRules);
    for (std::size_t round = 0; round < rounds; ++round) {
        const auto markets =
            round % 2 == 0 ? std::array{&older, &newer} : std::array{&newer, &older};
        for (Market* market : markets) {
            market->sell_all();
        }
        for (Market* market : markets) {
            market->license_all();
        }
    }
    const auto count = static_cast<double>(rounds * sanquan::training::kAssets);
    const auto compare = [&](const char* name, double under_newer, double under_older) {
        sanquan::bench::print_figure(
            {name, count / under_newer, "/s", count / under_older, "the previous rules"}, json);
    };
    compare("sales of ownership", newer.sale_seconds, older.sale_seconds);
    compare("orders placed", newer.order_seconds, older.order_seconds);
    compare("orders from placing to settlement", newer.order_seconds + newer.step_seconds,
            older.order_seconds + older.step_seconds);
    return 0;
}
