#include "tests/support/path_in_tree.h"

namespace sanquan {

std::string path_in_tree(const char* relative) {
    return std::string(SANQUAN_SOURCE_DIR "/") + relative;
}

}  // namespace sanquan
