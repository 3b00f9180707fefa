// The command line of a benchmark. CLI11 takes longer to compile than any benchmark, so they all
// share one copy of it.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace sanquan::bench {

struct Option {
    std::string name;
    // A bool makes a flag, and a vector takes the names of existing files.
    std::variant<bool*, std::uint32_t*, std::uint64_t*, std::string*, std::vector<std::string>*>
        value;
    std::string help;
    bool required = false;
};

// Fills in the values of `options`; ends the program after --help or a wrong argument.
void parse_options(int argc, char** argv, const std::string& purpose,
                   const std::vector<Option>& options);

}  // namespace sanquan::bench
