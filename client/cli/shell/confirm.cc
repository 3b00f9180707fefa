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

bool ask_yes(const std::string& question) { return is_yes_word(ask_word(question, "y/N")); }

std::string ask_word(const std::string& question, const char* choices) {
    std::cerr << question << " [" << choices << "] ";
    std::string line;
    std::getline(std::cin, line);
    std::string answer;
    std::istringstream(line) >> answer;
    std::ranges::transform(answer, answer.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return answer;
}

bool is_yes_word(const std::string& answer) {
    return answer == "y" || answer == "yes" || answer == "是";
}

Status refuse_open_match(const Context& context) {
    return fail(Code::kNotConfirmed,
                context.say("if the title found what you meant, add --yes or give the id",
                            "如按名称找到的正是所需的一项，请加上 --yes 或改用编号"));
}

}  // namespace sanquan::cli
