#include "client/cli/shell/input.h"

#include <algorithm>
#include <iostream>

#include "client/support/read_file.h"

namespace sanquan::cli {

constexpr std::size_t kInputBytesMax = 64U << 20U;

Result<std::string> read_input(const std::string& file) {
    if (file != "-") {
        return read_whole_file(file, kInputBytesMax);
    }
    const Wait wait = wait_for_input();
    return read_stream(std::cin, "standard input", kInputBytesMax);
}

Wait wait_for_input() {
    return {"waiting for standard input; Ctrl-D ends it", "正在等待标准输入；按 Ctrl-D 结束输入"};
}

void await_input_of(const std::vector<std::string>& files) {
    if (std::ranges::count(files, "-") > 0) {
        const Wait wait = wait_for_input();
        std::cin.peek();
    }
}

}  // namespace sanquan::cli
