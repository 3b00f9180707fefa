#include "client/support/message_form.h"

#include <algorithm>
#include <array>

namespace sanquan::inline support {
namespace {

// A form of this weight does not occur by chance, so it may stand anywhere. A lighter one must fill its clause.
constexpr std::size_t kUnmistakableWeight = 24;

constexpr auto kClauseMarks =
    std::to_array<std::string_view>({": ", "; ", ". ", "  ", "：", "；", "。", "，"});

bool is_small_letter(char letter) { return letter >= 'a' && letter <= 'z'; }

bool ends_with_mark(std::string_view text) {
    return std::ranges::any_of(kClauseMarks, [&](auto mark) { return text.ends_with(mark); });
}

bool starts_with_mark(std::string_view text) {
    return text == ":" ||
           std::ranges::any_of(kClauseMarks, [&](auto mark) { return text.starts_with(mark); });
}

// 1 if `text` begins with an opening bracket, -1 if with a closing one, otherwise 0.
int bracket_step(std::string_view text) {
    if (text.starts_with('(') || text.starts_with("（")) {
        return 1;
    }
    return text.starts_with(')') || text.starts_with("）") ? -1 : 0;
}

bool ends_with_bracket(std::string_view text) {
    return text.ends_with('(') || text.ends_with("（");
}

std::size_t clause_begin(std::string_view line, std::size_t at) {
    for (int depth = 0; at > 0; depth -= bracket_step(line.substr(--at))) {
        const std::string_view before = line.substr(0, at);
        if (depth == 0 && (ends_with_mark(before) || ends_with_bracket(before))) {
            break;
        }
    }
    return at;
}

std::size_t clause_end(std::string_view line, std::size_t at) {
    for (int depth = 0; at < line.size(); ++at) {
        depth += bracket_step(line.substr(at));
        if (depth < 0 || (depth == 0 && starts_with_mark(line.substr(at)))) {
            break;
        }
    }
    return at;
}

bool may_precede_message(std::string_view before, std::size_t weight) {
    return before.empty() || ends_with_mark(before) || ends_with_bracket(before) ||
           before.ends_with(", ") || (weight >= kUnmistakableWeight && before.ends_with(' '));
}

bool may_follow_message(std::string_view after, std::size_t weight) {
    return after.empty() || starts_with_mark(after) || bracket_step(after) != 0 ||
           after.starts_with(", ") || after.starts_with(" (") ||
           (weight >= kUnmistakableWeight && after.starts_with(' '));
}

}  // namespace

bool ends_inside_quotes(std::string_view text) {
    const auto is_open = [&](std::string_view opening, std::string_view closing) {
        const auto last = text.rfind(opening);
        return last != std::string_view::npos && text.find(closing, last) == std::string_view::npos;
    };
    return is_open("“", "”") || is_open("《", "》") || std::ranges::count(text, '`') % 2 == 1;
}

MessageForm::MessageForm(std::string_view english)
    : begins_with_value_(english.starts_with("{}")), ends_with_value_(english.ends_with("{}")) {
    bool in_word = false;
    for (const char letter : english) {
        const bool is_letter = is_small_letter(letter) || (letter >= 'A' && letter <= 'Z');
        words_ += is_letter && !in_word ? 1U : 0U;
        in_word = is_letter;
    }
    for (std::size_t at = begins_with_value_ ? 2 : 0; at < english.size();) {
        const std::string_view text = english.substr(at, english.find("{}", at) - at);
        texts_.push_back(text);
        longest_ = text.size() > longest_.size() ? text : longest_;
        weight_ += text.size();
        at += text.size() + 2;
    }
}

bool MessageForm::takes(std::string_view value) const {
    if (words_ > 1) {
        return weight_ >= kUnmistakableWeight || value.find("; ") == std::string_view::npos;
    }
    // "order {}" is about an id or a number. "order data" is a title, and "order 7.csv" a file.
    const bool has_extension =
        value.find('.') != std::string_view::npos && is_small_letter(value.back());
    const auto is_graphic = [](unsigned char letter) { return letter > ' ' && letter < 0x7f; };
    return std::ranges::all_of(value, is_graphic) && !has_extension &&
           !std::ranges::all_of(value, is_small_letter);
}

std::optional<FoundMessage> MessageForm::match(std::string_view line, std::size_t at) const {
    FoundMessage found{at, at + texts_.front().size(), {}};
    if (begins_with_value_) {
        found.begin = clause_begin(line, at);
        found.values.push_back(line.substr(found.begin, at - found.begin));
    }
    for (std::size_t i = 1; i < texts_.size(); ++i) {
        const auto next = line.find(texts_[i], found.end);
        if (next == std::string_view::npos) {
            return std::nullopt;
        }
        found.values.push_back(line.substr(found.end, next - found.end));
        found.end = next + texts_[i].size();
    }
    if (ends_with_value_) {
        found.values.push_back(line.substr(found.end, clause_end(line, found.end) - found.end));
        found.end += found.values.back().size();
    }
    if (!may_precede_message(line.substr(0, found.begin), weight_) ||
        !may_follow_message(line.substr(found.end), weight_) ||
        !std::ranges::all_of(found.values, [&](auto value) { return takes(value); }) ||
        ends_inside_quotes(line.substr(0, at))) {
        return std::nullopt;
    }
    return found;
}

std::optional<FoundMessage> MessageForm::find(std::string_view line, std::size_t from) const {
    if (line.find(longest_, from) == std::string_view::npos) {
        return std::nullopt;
    }
    for (auto at = line.find(texts_.front(), from); at != std::string_view::npos;
         at = line.find(texts_.front(), at + 1)) {
        if (auto found = match(line, at); found && found->begin >= from) {
            return found;
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::inline support
