#include "client/cli/shell/confirm.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <iostream>
#include <sstream>

namespace sanquan::cli {

bool can_ask(const Context& context) {
    return !context.json && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1;
}

bool ask_yes(const std::string& question) {
    std::cerr << question << " [y/N] ";
    std::string line;
    std::getline(std::cin, line);
    std::string answer;
    std::istringstream(line) >> answer;
    std::ranges::transform(answer, answer.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return answer == "y" || answer == "yes" || answer == "是";
}

}  // namespace sanquan::cli
