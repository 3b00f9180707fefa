// sanquan_measure NAME [OPTION...]: runs one of this folder's benchmarks.
#include <cstdio>
#include <string_view>
#include <utility>

int measure_blocks(int argc, char** argv);
int measure_call_load(int argc, char** argv);
int measure_consensus(int argc, char** argv);
int measure_contracts(int argc, char** argv);
int measure_crypto(int argc, char** argv);
int measure_postconditions(int argc, char** argv);
int measure_invariants(int argc, char** argv);
int measure_journal(int argc, char** argv);
int measure_ledger(int argc, char** argv);
int measure_sealed(int argc, char** argv);
int measure_state(int argc, char** argv);
int measure_voucher(int argc, char** argv);

int main(int argc, char** argv) {
    const std::pair<const char*, int (*)(int, char**)> benchmarks[] = {
        {"blocks", measure_blocks},         {"call_load", measure_call_load},
        {"consensus", measure_consensus},   {"contracts", measure_contracts},
        {"crypto", measure_crypto},         {"postconditions", measure_postconditions},
        {"invariants", measure_invariants}, {"journal", measure_journal},
        {"ledger", measure_ledger},         {"sealed", measure_sealed},
        {"state", measure_state},           {"voucher", measure_voucher},
    };
    const std::string_view wanted = argc > 1 ? argv[1] : "";
    for (const auto& [name, benchmark] : benchmarks) {
        if (name == wanted) {
            return benchmark(argc - 1, argv + 1);
        }
    }
    std::fputs("usage: sanquan_measure NAME [OPTION...], where NAME is one of\n", stderr);
    for (const auto& benchmark : benchmarks) {
        std::fprintf(stderr, "  %s\n", benchmark.first);
    }
    return 2;
}
