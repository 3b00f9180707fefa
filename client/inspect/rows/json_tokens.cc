#include "client/inspect/rows/json_tokens.h"

#include <algorithm>
#include <boost/json/parse.hpp>

namespace sanquan::inspect {
namespace {

constexpr std::string_view kJsonBlanks = " \t\r\n";

// The length of the string, number or word at the start of `text`, or at least its size if that does not end.
std::size_t json_scalar_bytes(std::string_view text) {
    std::size_t at = 0;
    if (text.starts_with('"')) {
        for (at = 1; at < text.size() && text[at] != '"';) {
            at += text[at] == '\\' ? 2U : 1U;
        }
        return at + 1;
    }
    while (at < text.size() && static_cast<unsigned char>(text[at]) > ' ' && text[at] != ',' &&
           text[at] != '}' && text[at] != ']') {
        ++at;
    }
    return at;
}

void append_json_string(std::string_view quoted, std::string& out) {
    if (quoted.find('\\') != std::string_view::npos) {
        boost::json::error_code error;
        if (const boost::json::value value = boost::json::parse(quoted, error); !error) {
            out.append(value.get_string().data(), value.get_string().size());
            return;
        }
    }
    out.append(quoted.substr(1, quoted.size() - 2));
}

}  // namespace

char JsonTokens::next() {
    for (std::string_view text = text_.peek(1); !text.empty(); text = text_.peek(1)) {
        if (static_cast<unsigned char>(text.front()) > ' ') {
            return text.front();
        }
        text_.drop(1);
    }
    return 0;
}

char JsonTokens::first_inside() {
    next();
    const std::string_view text = text_.peek(kKeyBytesMax);
    const std::size_t at = text.find_first_not_of(kJsonBlanks, 1);
    return at == std::string_view::npos ? '\0' : text[at];
}

bool JsonTokens::skip(char sign) {
    const bool is_next = next() == sign;
    text_.drop(is_next ? 1 : 0);
    return is_next;
}

Status JsonTokens::append_scalar(std::string& out) {
    const char first = next();
    std::string_view text = text_.peek(1);
    std::size_t bytes = json_scalar_bytes(text);
    while (bytes >= text.size() && text_.has_more() && bytes <= kRowBytesMax) {
        text = text_.peek(std::min(2 * text.size(), kRowBytesMax) + 1);
        bytes = json_scalar_bytes(text);
    }
    if (out.size() + bytes > kRowBytesMax) {
        return feed_.row_too_large();
    }
    const std::string_view token = text.substr(0, bytes);
    if (first == '"' && bytes <= text.size()) {
        append_json_string(token, out);
    } else if ((first >= '0' && first <= '9') || first == '-' || token == "true" ||
               token == "false" || token == "Infinity") {
        out.append(token);
    } else if (token != "null" && token != "NaN") {
        return feed_.damaged();
    }
    text_.drop(bytes);
    return {};
}

bool JsonTokens::has_sequence() {
    next();
    const std::string_view text = text_.peek(kRowBytesMax).substr(0, kRowBytesMax);
    std::size_t depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '"') {
            at += json_scalar_bytes(text.substr(at)) - 1;
        } else if (text[at] == '{' || text[at] == '[') {
            ++depth;
        } else if ((text[at] == '}' || text[at] == ']') && --depth == 0) {
            return text.find_first_of("{[", at) != std::string_view::npos;
        }
    }
    return false;
}

}  // namespace sanquan::inspect
