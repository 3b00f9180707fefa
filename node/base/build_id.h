// The name of this build. Its source changes with every commit, so it includes this header and nothing larger.
#pragma once

#include <string>

namespace sanquan::node {

// "VERSION+COMMIT": what --version prints and the running node reports.
std::string build_id();

}  // namespace sanquan::node
