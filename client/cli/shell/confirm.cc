#include "client/cli/shell/confirm.h"

#include <openssl/evp.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <iostream>
#include <sstream>

#include "client/lib/passphrase.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr int kAnswerWaitMs = 60'000;

std::string read_answer_word() {
    std::string line;
    std::getline(std::cin, line);
    std::string answer;
    std::istringstream(line) >> answer;
    std::ranges::transform(answer, answer.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return answer;
}

}  // namespace

bool can_ask(const Context& context) {
    return !context.json && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1;
}

bool ask_yes(const std::string& question) { return is_yes_word(ask_word(question, "y/N")); }

std::string ask_word(const std::string& question, const char* choices) {
    std::cerr << question << " [" << choices << "] ";
    return read_answer_word();
}

bool agrees_or_is_absent(const Context& context) {
    std::cerr << context.say(
        "Sign it all the same? Without an answer, it is signed in a minute. [y/N] ",
        "仍要签署吗？一分钟内未回答则照常签署。[y/N] ");
    pollfd input{STDIN_FILENO, POLLIN, 0};
    const int ready = ::poll(&input, 1, kAnswerWaitMs);
    if (ready <= 0) {
        std::cerr << '\n';
        return ready == 0;
    }
    return is_yes_word(read_answer_word());
}

bool is_yes_word(const std::string& answer) {
    return answer == "y" || answer == "yes" || answer == "是";
}

void ask_for_missing_passphrases(const Context& context) {
    client::set_passphrase_question([language = Language{context.chinese},
                                     has_terminal = can_ask(context)](
                                        const std::filesystem::path& file) -> Result<SecretBytes> {
        constexpr std::size_t kTypedBytesMax = 1'024;
        SecretBytes typed(kTypedBytesMax + 1);
        const std::string question = language.say(
            "{0} is missing. Passphrase: ", "{0} 不存在。请输入口令：", visible(file.string()));
        if (!has_terminal ||
            EVP_read_pw_string(typed.data(), kTypedBytesMax, question.c_str(), 0) != 0) {
            return fail(
                Code::kIo,
                language.say(
                    "{0} is missing; put it back from your safe, or run the command at a terminal "
                    "without --json, and type the passphrase",
                    "{0} 不存在；请放回另行保管的副本，或在终端中不带 --json 运行本命令并输入口令",
                    file.string()));
        }
        typed.shrink(typed.view().find('\0'));
        return typed;
    });
}

Status refuse_open_match(const Context& context) {
    return fail(Code::kNotConfirmed,
                context.say("if the title found what you meant, add --yes or give the id",
                            "如按名称找到的正是所需的一项，请加上 --yes 或改用编号"));
}

}  // namespace sanquan::cli
