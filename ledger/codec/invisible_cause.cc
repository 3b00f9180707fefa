#include "ledger/codec/invisible_cause.h"

#include <algorithm>
#include <array>
#include <utility>

#include "ledger/base/text.h"

namespace sanquan {
namespace {

constexpr std::string_view kUtf8Mark = "\uFEFF";

// Word processors, web pages and Chinese input methods put these where ASCII was meant.
constexpr auto kDeceptiveCharacters = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"\u00A0", "a no-break space (U+00A0); type an ordinary space instead"},
    {"\u202F", "a no-break space (U+202F); type an ordinary space instead"},
    {"\u3000", "a full-width space (U+3000); type an ordinary space instead"},
    {"\u200B", "a zero-width space (U+200B); type the line again"},
    {kUtf8Mark, "a byte order mark (U+FEFF); type the line again"},
    {"“", "a curly quotation mark; type a straight \" instead"},
    {"”", "a curly quotation mark; type a straight \" instead"},
    {"‘", "a curly quotation mark; type a straight ' instead"},
    {"’", "a curly quotation mark; type a straight ' instead"},
    {"\xEF\xBC", "a full-width character; type the line again in English input mode"},
    {"\xE2\x80", "a typographic space, dash or invisible mark; type the line again"},
    {"\xE2\x81", "a typographic space, dash or invisible mark; type the line again"},
});

std::string_view deceptive_character_in(std::string_view line) {
    if (std::ranges::any_of(
            line, [](unsigned char c) { return (c < ' ' && c != '\t') || c == '\x7F'; })) {
        return "an invisible control character; type the line again";
    }
    for (; !line.empty() && !line.starts_with('#'); line.remove_prefix(1)) {
        for (const auto& [bytes, sentence] : kDeceptiveCharacters) {
            if (line.starts_with(bytes)) {
                return sentence;
            }
        }
        const bool is_quote = line.starts_with('"') || line.starts_with('\'');
        if (const auto close = is_quote ? line.find(line.front(), 1) : 0; close < line.size()) {
            line.remove_prefix(close);
        }
    }
    return {};
}

}  // namespace

std::optional<InvisibleCause> find_invisible_cause(std::string_view text, std::size_t line) {
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF") ||
        (text.size() > 1 && (text[0] == '\0') != (text[1] == '\0'))) {
        return InvisibleCause{
            1, "the file is in UTF-16, which Windows calls Unicode; save it as UTF-8"};
    }
    text.remove_prefix(text.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);
    std::string_view found;
    for (std::size_t number = 1; !text.empty(); ++number) {
        std::string_view one = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(one.size() + 1, text.size()));
        one.remove_suffix(one.ends_with('\r') ? 1 : 0);
        if (!check_utf8(one)) {
            return InvisibleCause{
                number, "the line is in another encoding, perhaps GBK; save the file as UTF-8"};
        }
        if (one.find('\r') != std::string_view::npos) {
            return InvisibleCause{number,
                                  "a line ends with a carriage return (CR) alone; save the file "
                                  "with LF or CR LF line ends"};
        }
        if (number == line) {
            found = deceptive_character_in(one);
        }
    }
    if (found.empty()) {
        return std::nullopt;
    }
    return InvisibleCause{line, "the line has " + std::string(found)};
}

}  // namespace sanquan
