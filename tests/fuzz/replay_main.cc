// sanquan_replay TARGET DIRECTORY...: runs a fuzz target over every file of the directories named; fails when there is none.
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <string>

#include "tests/fuzz/fuzz.h"

using FuzzTarget = int(const std::uint8_t* data, std::size_t size);

#define SANQUAN_FUZZ_TARGET(name) FuzzTarget fuzz_##name;
#include <fuzz_targets.def>
#undef SANQUAN_FUZZ_TARGET

int main(int argc, char** argv) {
    const std::map<std::string, FuzzTarget*> targets{
#define SANQUAN_FUZZ_TARGET(name) {#name, fuzz_##name},
#include <fuzz_targets.def>
#undef SANQUAN_FUZZ_TARGET
    };
    if (argc < 2 || !targets.contains(argv[1])) {
        std::fprintf(stderr, "usage: sanquan_replay TARGET DIRECTORY...\n");
        return 2;
    }
    FuzzTarget* const target = targets.at(argv[1]);
    std::set<std::filesystem::path> files;
    for (int i = 2; i < argc; ++i) {
        for (const auto& entry : std::filesystem::directory_iterator(argv[i])) {
            files.insert(entry.path());
        }
    }
    for (const auto& path : files) {
        std::ifstream file(path, std::ios::binary);
        const std::string bytes((std::istreambuf_iterator<char>(file)), {});
        std::fprintf(stderr, "%s\n", path.c_str());
        target(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
    }
    std::printf("replayed %zu inputs\n", files.size());
    return files.empty() ? 1 : 0;
}
