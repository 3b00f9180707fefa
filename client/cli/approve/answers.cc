#include "client/cli/approve/answers.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <iostream>
#include <string_view>
#include <utility>

#include "client/cli/shell/confirm.h"
#include "client/cli/shell/record_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// A script often passes on an open pipe that it never writes to.
constexpr int kSilentProgramMs = 5'000;
constexpr std::size_t kAnswerBytesMax = 4'096;

struct AnswerWords {
    Choice choice;
    std::string_view words;  // each between blanks
};

constexpr auto kAnswerWords = std::to_array<AnswerWords>({
    {Choice::kApprove, " y yes approve 是 同意 批准 "},
    {Choice::kRefuse, " n no refuse 否 拒绝 "},
    {Choice::kSkip, " s skip 跳过 "},
    {Choice::kAll, " a all 全部 "},
    {Choice::kQuit, " q quit 退出 "},
});

// The first word in lower case, and the rest.
std::pair<std::string, std::string> split_answer(std::string line) {
    constexpr std::string_view kWideBlank = "　";
    constexpr const char* kBlanks = " \t\r";
    if (const auto wide = line.find(kWideBlank); wide < line.find_first_of(kBlanks)) {
        line.replace(wide, kWideBlank.size(), " ");
    }
    line.erase(line.find_last_not_of(kBlanks) + 1);
    line.erase(0, line.find_first_not_of(kBlanks));
    std::string word = line.substr(0, line.find_first_of(kBlanks));
    line.erase(0, line.find_first_not_of(kBlanks, word.size()));
    std::ranges::transform(word, word.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return {word, line};
}

std::optional<Choice> choice_named(const std::string& word) {
    const auto* found = std::ranges::find_if(kAnswerWords, [&](const AnswerWords& known) {
        return known.words.find(' ' + word + ' ') != std::string_view::npos;
    });
    return found == kAnswerWords.end() ? std::nullopt : std::optional(found->choice);
}

std::optional<std::string> read_answer_line(int timeout_ms) {
    std::string line;
    for (pollfd input{STDIN_FILENO, POLLIN, 0}; ::poll(&input, 1, timeout_ms) == 1;) {
        char letter = 0;
        if (::read(STDIN_FILENO, &letter, 1) != 1) {
            return line.empty() ? std::nullopt : std::optional(line);
        }
        if (letter == '\n' || line.size() == kAnswerBytesMax) {
            return line;
        }
        line.push_back(letter);
    }
    return std::nullopt;
}

}  // namespace

Result<wire::Level> parse_level_word(const Context& context, const std::string& word) {
    const std::string typed = split_answer(word).first;
    for (const wire::Level level : {wire::GENERAL, wire::IMPORTANT, wire::CORE}) {
        const std::string& name = wire::Level_Name(level);
        const std::string_view chinese = chinese_word(name);
        if (typed == split_answer(name).first || typed == chinese || typed + "数据" == chinese) {
            return level;
        }
    }
    return fail(Code::kBadRequest,
                context.say("'{0}' is not a level; write general, important or core",
                            "“{0}”不是级别；请填写一般、重要或核心", word));
}

Result<OfficerAnswer> parse_officer_answer(const Context& context, const std::string& line) {
    const auto [word, rest] = split_answer(line);
    if (word == "l" || word == "level" || word == "级别") {
        const auto [level_word, reason] = split_answer(rest);
        SANQUAN_TRY_ASSIGN(const wire::Level level, parse_level_word(context, level_word));
        return OfficerAnswer{Choice::kApprove, level, reason};
    }
    const auto choice = choice_named(word);
    // "y but only in part" is not an approval.
    if (!choice || (*choice != Choice::kRefuse && !rest.empty())) {
        return fail(Code::kBadRequest,
                    context.say("'{0}' is not one of the answers", "“{0}”不是可用的答复", line));
    }
    return OfficerAnswer{*choice, wire::LEVEL_UNSPECIFIED, rest};
}

bool has_officer_terminal(const Context& context) {
    return can_ask(context) && ::tcgetpgrp(STDIN_FILENO) == ::getpgrp() &&
           ::isatty(STDOUT_FILENO) == 1;
}

std::optional<std::string> ask_officer(const Context& context, const std::string& question) {
    const bool is_person = has_officer_terminal(context);
    // A person whose output goes to a file or a pager has not seen the case.
    if (context.json || (!is_person && ::isatty(STDIN_FILENO) == 1)) {
        return std::nullopt;
    }
    std::cout.flush();
    std::cerr << question << ' ' << std::flush;
    auto line = read_answer_line(is_person ? -1 : kSilentProgramMs);
    if (!is_person || !line) {
        std::cerr << (line ? visible(*line) : context.say("(no answer)", "（无答复）")) << '\n';
    }
    return line;
}

Result<std::optional<bool>> ask_officer_yes(const Context& context, const std::string& question) {
    while (const auto line = ask_officer(context, question + " [y/n]")) {
        const auto answer = parse_officer_answer(context, *line);
        if (answer && answer->level == wire::LEVEL_UNSPECIFIED && answer->choice != Choice::kAll) {
            return std::optional(answer->choice == Choice::kApprove);
        }
        if (!has_officer_terminal(context)) {
            return fail(Code::kBadRequest,
                        context.say("'{0}' is neither y nor n; nothing was signed",
                                    "“{0}”既不是 y 也不是 n；未作任何签名", *line));
        }
    }
    return std::optional<bool>();
}

}  // namespace sanquan::cli
