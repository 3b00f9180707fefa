// Where a test finds a file of the source tree. Only path_in_tree.cc is compiled with the checkout's
// path, so that ccache can give every other unit to another checkout.
#pragma once

#include <string>

namespace sanquan {

// The absolute form of `relative`, which starts at the root of the source tree.
std::string path_in_tree(const char* relative);

}  // namespace sanquan
