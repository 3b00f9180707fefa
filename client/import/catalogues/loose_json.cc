#include "client/import/catalogues/loose_json.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <utility>

#include "client/import/catalogues/decode.h"
#include "client/import/catalogues/text.h"
#include "ledger/base/number.h"

namespace sanquan::imports::forms {
namespace {

void skip_any(std::string_view& text, std::string_view signs) {
    text.remove_prefix(std::min(text.find_first_not_of(signs), text.size()));
}

// The quotation mark that closes the one at `open`. One that is followed by more words belongs to the text.
std::size_t closing_quote(std::string_view text, std::size_t open) {
    std::size_t at = text.find('"', open + 1);
    for (; at != kNowhere; at = text.find('"', at + 1)) {
        const bool is_escaped = (at - text.find_last_not_of('\\', at - 1)) % 2 == 0;
        const std::size_t next = text.find_first_not_of(kBlanks, at + 1);
        if (!is_escaped &&
            (next == kNowhere || std::string_view(",:]}").find(text[next]) != kNowhere)) {
            break;
        }
    }
    return at;
}

std::optional<char32_t> escaped_unit(std::string_view text) {
    if (text.size() < 6 || !text.starts_with("\\u")) {
        return std::nullopt;
    }
    return parse_whole<unsigned>(text.substr(2, 4), 16);
}

template <typename Number>
bool is_number(std::string_view word, Number& number) {
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    return error == std::errc() && end == word.data() + word.size();
}

struct LooseParser {
    std::string_view rest;
    LooseJson& result;

    bool take(char sign) {
        skip_any(rest, kBlanks);
        const bool is_next = rest.starts_with(sign);
        rest.remove_prefix(is_next ? 1 : 0);
        return is_next;
    }

    // Returns the length of the escape that begins `raw`.
    std::size_t unescape(std::string_view raw, std::string& text) {
        const auto unit = escaped_unit(raw);
        if (!unit) {
            const std::size_t known =
                raw.size() < 2 ? kNowhere : std::string_view("\"\\/bfnrt").find(raw[1]);
            text += known == kNowhere ? '\\' : "\"\\/\b\f\n\r\t"[known];
            result.has_stray_sign |= known == kNowhere;
            return known == kNowhere ? 1 : 2;
        }
        if (const auto low = escaped_unit(raw.substr(6));
            *unit >> 10U == 0x36 && low && *low >> 10U == 0x37) {
            append_utf8(text, 0x10000 + ((*unit - 0xD800) << 10U) + (*low - 0xDC00));
            return 12;
        }
        result.has_broken_character |= *unit >= 0xD800 && *unit <= 0xDFFF;
        if (*unit >= 0xDC80 &&
            *unit <= 0xDCFF) {  // Python writes a byte that it could not decode so
            text += windows_character(static_cast<char>(*unit - 0xDC00));
        } else {
            append_utf8(text, *unit);
        }
        return 6;
    }

    bool read_text(std::string& text) {
        const std::size_t close = rest.starts_with('"') ? closing_quote(rest, 0) : kNowhere;
        if (close == kNowhere) {
            return false;
        }
        for (std::string_view raw = rest.substr(1, close - 1); !raw.empty();) {
            const std::string_view plain = raw.substr(0, raw.find('\\'));
            result.has_stray_sign |= plain.find('"') != kNowhere;
            text += plain;
            raw.remove_prefix(plain.empty() ? unescape(raw, text) : plain.size());
        }
        rest.remove_prefix(close + 1);
        return true;
    }

    bool read_word(json::value& value) {
        const std::string_view word = rest.substr(0, rest.find_first_of(" \t\r\n,]}"));
        rest.remove_prefix(word.size());
        if (word == "true" || word == "false") {
            value = word == "true";
        } else if (std::int64_t whole = 0; is_number(word, whole)) {
            value = whole;
        } else if (double real = 0; is_number(word, real)) {
            value = std::isfinite(real) ? json::value(real) : json::value();
        } else {
            return word == "null";
        }
        return true;
    }

    bool read_member(json::object& object, int depth) {
        std::string key;
        json::value value;
        if (!read_text(key) || !take(':') || !read(value, depth)) {
            return false;
        }
        if (!object.insert_or_assign(key, std::move(value)).second) {
            result.doubled_keys.push_back(key);
        }
        return true;
    }

    bool read_entries(json::value& value, char close, int depth) {
        for (int expected = 0; depth <= kRecordDepthMax; expected = 1) {
            int commas = 0;
            while (take(',')) {
                ++commas;
            }
            const bool is_closed = take(close);
            result.has_stray_sign |= commas != (is_closed ? 0 : expected);
            if (is_closed ||
                !(value.is_object() ? read_member(value.get_object(), depth)
                                    : read(value.get_array().emplace_back(nullptr), depth))) {
                return is_closed;
            }
        }
        return false;
    }

    bool read(json::value& value, int depth) {
        if (take('{')) {
            value.emplace_object();
            return read_entries(value, '}', depth + 1);
        }
        if (take('[')) {
            value.emplace_array();
            return read_entries(value, ']', depth + 1);
        }
        if (std::string text; read_text(text)) {
            value = text;
            return true;
        }
        return read_word(value);
    }
};

// The position of the last character of the text, list or object that begins `text`.
std::size_t closing_sign(std::string_view text) {
    std::size_t depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (const char c = text[at]; c == '"') {
            at = closing_quote(text, at);
        } else if (c == '{' || c == '[') {
            ++depth;
        } else if (c == '}' || c == ']') {
            --depth;
        }
        if (depth == 0 || at == kNowhere) {
            return at;
        }
    }
    return kNowhere;
}

}  // namespace

std::string_view take_span(std::string_view& text) {
    skip_any(text, " \t\r\n,:");
    const bool is_word = text.substr(0, 1).find_first_of("\"[{") == kNowhere;
    const std::string_view span =
        text.substr(0, is_word ? text.find_first_of(" \t\r\n,:\"[{") : closing_sign(text) + 1);
    text.remove_prefix(span.size());
    return span;
}

std::vector<Span> spans_of(std::string_view text) {
    std::vector<Span> spans;
    const bool is_object = text.starts_with('{');
    if (!is_object && !text.starts_with('[')) {
        return spans;
    }
    text = text.substr(1, text.size() - 2);
    while (spans.size() < kSpansMax) {
        Span span{"", take_span(text)};
        if (is_object) {
            const json::value key = value_of(span.text);
            span = {key.is_string() ? std::string(key.get_string()) : "", take_span(text)};
        }
        if (span.text.empty()) {
            break;
        }
        spans.push_back(std::move(span));
    }
    if (!text.empty()) {
        spans.push_back({"", text});
    }
    return spans;
}

std::string_view span_named(const std::vector<Span>& members, std::string_view key) {
    const auto found = std::ranges::find(members, key, &Span::key);
    return found == members.end() ? std::string_view() : found->text;
}

LooseJson parse_loosely(std::string_view text) {
    LooseJson result;
    LooseParser parser{text, result};
    if (json::value value;
        text.size() <= kRecordBytesMax && parser.read(value, 0) && trim(parser.rest).empty()) {
        result.value = std::move(value);
    }
    return result;
}

json::value value_of(std::string_view text) {
    return parse_loosely(text).value.value_or(json::value());
}

}  // namespace sanquan::imports::forms
