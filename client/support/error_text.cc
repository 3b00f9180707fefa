#include "client/support/error_text.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "client/support/message_form.h"
#include "client/support/visible.h"

namespace sanquan::inline support {
namespace {

// SECURITY: a stranger's server chooses the text, so these bound the work. What lies beyond them stays English.
constexpr std::size_t kTranslatedBytesMax = std::size_t{16} * 1024;
constexpr std::size_t kTranslatedLineBytesMax = 2048;
constexpr std::size_t kMessagesPerLineMax = 16;

struct Translation {
    MessageForm english;
    std::string_view chinese;
};
using Translations = std::multimap<std::size_t, Translation, std::greater<>>;  // by weight

Translations make_translations() {
    Translations rows;
    for (std::string_view text = message_tables(); !text.empty();) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(text.size(), line.size() + 1));
        if (const auto tab = line.find('\t'); tab != std::string_view::npos) {
            const MessageForm english(line.substr(0, tab));
            rows.emplace(english.weight(), Translation{english, line.substr(tab + 1)});
        }
    }
    return rows;
}

std::string replace_messages(std::string line, std::size_t& messages_left);

// A value may be a message itself, unless it stands in quotes.
std::string fill_message(std::string_view chinese, const FoundMessage& found,
                         std::size_t& messages_left) {
    std::string text;
    for (std::size_t next = 0; !chinese.empty();) {
        const bool is_numbered = chinese.size() > 2 && chinese[0] == '{' && chinese[2] == '}';
        if (!is_numbered && !chinese.starts_with("{}")) {
            text += chinese.front();
            chinese.remove_prefix(1);
            continue;
        }
        std::string value(
            found.values.at(is_numbered ? static_cast<std::size_t>(chinese[1] - '0') : next++));
        chinese.remove_prefix(is_numbered ? 3 : 2);
        if (!ends_inside_quotes(text)) {
            value = replace_messages(value.erase(0, value.find_first_not_of(' ')), messages_left);
        }
        text += value;
    }
    return text;
}

std::string replace_messages(std::string line, std::size_t& messages_left) {
    if (line.find_first_of("aeiou") == std::string::npos) {
        return line;
    }
    static const Translations kRows = make_translations();
    for (auto row = kRows.lower_bound(line.size()); row != kRows.end(); ++row) {
        for (std::size_t from = 0; messages_left > 0;) {
            const auto found = row->second.english.find(line, from);
            if (!found) {
                break;
            }
            --messages_left;
            const std::string chinese = fill_message(row->second.chinese, *found, messages_left);
            line.replace(found->begin, found->end - found->begin, chinese);
            from = found->begin + chinese.size();
        }
    }
    return line;
}

// The marks that joined English messages become Chinese too. "plan.toml:3: " stays, because editors read it.
std::string widen_marks(std::string line) {
    for (const auto& [narrow, wide] : {std::pair(": ", "："), std::pair("; ", "；"),
                                       std::pair(", ", "，"), std::pair(". ", "。")}) {
        for (auto at = line.find(narrow, 1); at != std::string::npos;
             at = line.find(narrow, at + 1)) {
            const char neighbour = line[at] == ':' ? line[at - 1] : line[at + 2];
            if (static_cast<unsigned char>(neighbour) >= 0x80 &&
                !ends_inside_quotes(std::string_view(line).substr(0, at))) {
                line.replace(at, 2, wide);
            }
        }
    }
    return line;
}

std::string chinese_line(std::string line) {
    std::size_t messages_left = kMessagesPerLineMax;
    if (line.size() <= kTranslatedLineBytesMax) {
        line = replace_messages(std::move(line), messages_left);
    }
    return messages_left == kMessagesPerLineMax ? line : widen_marks(line);
}

}  // namespace

std::string in_chinese(std::string_view text) {
    std::string shown;
    while (!text.empty() && shown.size() < kTranslatedBytesMax) {
        const std::string_view line = text.substr(0, text.find('\n'));
        shown.append(chinese_line(std::string(line))).append(text.substr(line.size(), 1));
        text.remove_prefix(std::min(text.size(), line.size() + 1));
    }
    return shown.append(text);
}

std::string translated(const Language& language, std::string_view text) {
    return language.chinese ? in_chinese(text) : std::string(text);
}

std::string message_text(const Language& language, std::string_view text) {
    return visible(translated(language, text));
}

std::string error_text(const Language& language, const Error& error) {
    return message_text(language, to_string(error));
}

}  // namespace sanquan::inline support
