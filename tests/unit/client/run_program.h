// `sanquan` as a person runs it, in this process.
#pragma once

#include <iostream>
#include <sstream>
#include <string>
#include <vector>

#include "client/cli/shell/program.h"

namespace sanquan::cli {

struct Said {
    int code = 0;
    std::string out;
    std::string err;
};

inline Said run(const std::vector<std::string>& words) {
    std::vector<const char*> all = {"sanquan"};
    for (const auto& word : words) {
        all.push_back(word.c_str());
    }
    std::ostringstream out;
    std::ostringstream err;
    auto* const old_out = std::cout.rdbuf(out.rdbuf());
    auto* const old_err = std::cerr.rdbuf(err.rdbuf());
    Said said;
    said.code = run_program(static_cast<int>(all.size()), all.data());
    std::cout.rdbuf(old_out);
    std::cerr.rdbuf(old_err);
    said.out = out.str();
    said.err = err.str();
    return said;
}

}  // namespace sanquan::cli
