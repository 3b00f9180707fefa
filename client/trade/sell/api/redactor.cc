#include "client/trade/sell/api/redactor.h"

#include <algorithm>
#include <cctype>

#include "client/import/catalogues/text.h"
#include "client/lib/take_text.h"

namespace sanquan::trade {
namespace {

constexpr std::string_view kLeftOut = "…";
// Shorter values of headers, such as a version, would hide harmless words.
constexpr std::size_t kInnerSecretBytesMin = 6;

bool has_letter_at(std::string_view text, std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
}

// The path /day is not in "mm/day".
bool has_whole_word(std::string_view text, std::string_view word) {
    for (std::size_t at = text.find(word); at != std::string_view::npos;
         at = text.find(word, at + 1)) {
        if ((at == 0 || !has_letter_at(text, at - 1)) && !has_letter_at(text, at + word.size())) {
            return true;
        }
    }
    return false;
}

bool has_private_address(std::string_view text) {
    while (!text.empty()) {
        const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
        if (std::ranges::count(number, '.') >= 3 &&
            (number.starts_with("10.") || number.starts_with("127.") ||
             number.starts_with("172.") || number.starts_with("192.168."))) {
            return true;
        }
        text.remove_prefix(std::min(number.size() + 1, text.size()));
    }
    return false;
}

// Chinese has no blanks, so a word ends where ASCII does.
std::string_view first_word_of(std::string_view text) {
    const auto* end =
        std::ranges::find_if(text, [](unsigned char byte) { return byte <= ' ' || byte > '~'; });
    const std::string_view ascii(text.begin(), end);
    return ascii.empty() ? imports::forms::character_at(text, 0) : ascii;
}

}  // namespace

void Redactor::add_host_of(std::string_view url) {
    const std::size_t slashes = url.find("//");
    url.remove_prefix(slashes == std::string_view::npos ? 0 : slashes + 2);
    const std::string place = imports::forms::lower_case(url.substr(0, url.find('/')));
    // A container called "weather" must not hide that word.
    if (place.find('.') != std::string::npos && !place.starts_with('.')) {
        words_.insert(place.substr(0, place.rfind(':')));
    } else if (place.find(':') != std::string::npos) {
        words_.insert(place);
    }
    words_.erase("");
}

void Redactor::add_path(std::string_view path) {
    if (path.size() > 1) {
        paths_.insert(imports::forms::lower_case(path.substr(0, path.find('/', 1))));
    }
}

void Redactor::add_secrets(std::string_view header_lines) {
    for (const std::string& line :
         imports::forms::split(imports::forms::lower_case(header_lines), {"\n"})) {
        std::string_view value = line;
        if (client::take_until(value, ":") == "host") {
            continue;
        }
        for (const std::string& word : imports::forms::split(value, {" ", "=", ";", ",", "\""})) {
            if (word.size() >= kInnerSecretBytesMin && word != "bearer") {
                words_.insert(word);
            }
        }
    }
}

bool Redactor::would_redact(std::string_view text) const {
    const std::string lower = imports::forms::lower_case(text);
    const auto occurs = [&lower](const std::string& word) { return has_whole_word(lower, word); };
    return lower.find("://") != std::string::npos || has_private_address(lower) ||
           std::ranges::any_of(words_, occurs) ||
           (lower.find('/') != std::string::npos && std::ranges::any_of(paths_, occurs));
}

std::string Redactor::public_text(std::string_view text, std::size_t bytes_max) const {
    const std::string line = imports::forms::tidy(text, imports::forms::TextKind::kName);
    std::string shown;
    for (std::string_view rest = line; !rest.empty();) {
        std::string_view word = first_word_of(rest);
        // A path may go on in Chinese.
        if (const auto longer = rest.substr(0, rest.find(' '));
            word.ends_with('/') && would_redact(longer)) {
            word = longer;
        }
        rest.remove_prefix(word.size());
        const std::string_view piece = would_redact(word) ? kLeftOut : word;
        if (shown.size() + piece.size() + (rest.empty() ? 0 : kLeftOut.size()) > bytes_max) {
            return shown.append(kLeftOut);
        }
        shown += piece;
    }
    return shown;
}

bool names_a_secret(std::string_view name) {
    const std::string folded = imports::forms::fold(name);
    const imports::forms::Words endings{
        "key",           "token", "secret",    "password", "passwd", "pwd", "auth",
        "authorization", "sign",  "signature", "appcode",  "密码",   "密钥"};
    return std::ranges::any_of(endings,
                               [&folded](std::string_view end) { return folded.ends_with(end); });
}

}  // namespace sanquan::trade
