#include "client/lib/route_path.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

#include "client/lib/call_headers.h"
#include "client/lib/download_request.h"
#include "client/lib/take_text.h"
#include "ledger/base/text.h"

namespace sanquan::client {
namespace {

constexpr std::size_t kPathParametersMax = 8;

// SECURITY: servers and their gateways decode a path once or twice, trim it, cut it at a semicolon, or fold wide signs into
// ASCII. Encoding a value is therefore not enough.
bool stays_data(std::string_view value) {
    constexpr auto kWideSigns = std::to_array<std::string_view>(
        {"／", "＼", "∕", "⁄", "∖", "﹨", "．", "․", "‥", "﹒", "︰", "％", "﹪"});
    const auto has = [value](std::string_view sign) {
        return value.find(sign) != std::string_view::npos;
    };
    const auto is_escape = [](char first, unsigned char second) {
        return first == '%' && std::isalnum(second) != 0;
    };
    return value.find_first_not_of(". ") != std::string_view::npos &&
           value.find_first_of("/\\;?#") == std::string_view::npos &&
           check_name(value, value.size()) && std::ranges::none_of(kWideSigns, has) &&
           std::ranges::adjacent_find(value, is_escape) == value.end();
}

void drop_final_slash(std::string& path) {
    if (path.ends_with('/')) {
        path.pop_back();
    }
}

// What stands between the fixed parts of a path, once `read` has been applied to both.
std::optional<PathValues> values_between(std::vector<std::string> fixed, std::string_view path,
                                         std::string (*read)(std::string_view)) {
    std::string whole = read(path);
    std::ranges::transform(fixed, fixed.begin(), read);
    drop_final_slash(whole);
    drop_final_slash(fixed.back());
    if (!whole.starts_with(fixed.front())) {
        return std::nullopt;
    }
    PathValues values;
    std::size_t start = fixed.front().size();
    for (const std::string& part : std::span(fixed).subspan(1)) {
        const std::size_t end =
            &part == &fixed.back() ? whole.rfind(part) : whole.find(part, start + 1);
        if (end == std::string::npos || end <= start || whole.find('/', start) < end) {
            return std::nullopt;
        }
        values.push_back(whole.substr(start, end - start));
        start = end + part.size();
    }
    return start == whole.size() ? std::optional(values) : std::nullopt;
}

}  // namespace

std::string decode_escapes(std::string_view text) {
    std::string decoded;
    while (!text.empty()) {
        unsigned char octet = 0;
        const bool is_escape = text.size() >= 3 && text.front() == '%' &&
                               std::from_chars(&text[1], &text[2] + 1, octet, 16).ptr > &text[2];
        decoded += is_escape ? static_cast<char>(octet) : text.front();
        text.remove_prefix(is_escape ? 3 : 1);
    }
    return decoded;
}

std::string escape_invisible(std::string_view text, std::string_view also) {
    std::string escaped;
    for (const char& one : text) {
        if (one >= ' ' && one <= '~' && also.find(one) == std::string_view::npos) {
            escaped += one;
        } else {
            escaped += encode_segment({&one, 1});
        }
    }
    return escaped;
}

Result<PathValues> parse_path_values(std::string_view text) {
    PathValues values;
    while (!text.empty()) {
        text.remove_prefix(1);
        const std::string_view segment = text.substr(0, text.find('/'));
        text.remove_prefix(segment.size());
        if (!stays_data(values.emplace_back(decode_escapes(segment)))) {
            return fail(Code::kBadRequest,
                        "a value in the path must be visible UTF-8 text, encoded once, with more "
                        "than dots and without / \\ ; ? #");
        }
    }
    return values;
}

std::string path_values_text(std::span<const std::string> values) {
    std::string text;
    for (const std::string& value : values) {
        text.append("/").append(encode_segment(value));
    }
    return text;
}

Result<RoutePath> RoutePath::parse(std::string_view text) {
    if (!text.starts_with('/') || text.find_first_of(" ?#") != std::string_view::npos ||
        !check_name(text, text.size())) {
        return fail(Code::kBadApi,
                    "a path begins with /, and has no query, blank or invisible character");
    }
    RoutePath path;
    while (true) {
        const std::string_view fixed = text.substr(0, text.find_first_of("{}"));
        path.fixed_.back() = escape_invisible(fixed, "");
        text.remove_prefix(fixed.size());
        if (text.empty()) {
            return path;
        }
        const bool is_braced = text.starts_with('{') && text.find('}') != std::string_view::npos;
        const std::string name(is_braced ? take_until(text, "}").substr(1) : "");
        if (fixed.empty() || name.empty() || name.find_first_of("{/:*+") != std::string::npos ||
            std::ranges::count(path.names_, name) > 0 || path.names_.size() == kPathParametersMax) {
            return fail(Code::kBadApi,
                        "write a path's parameters as {NAME}: at most 8, each name once, and "
                        "with a character between them");
        }
        path.names_.push_back(name);
        path.fixed_.emplace_back();
    }
}

std::string RoutePath::fill(std::span<const std::string> values) const {
    std::string path = fixed_.front();
    for (std::size_t index = 0; index < values.size(); ++index) {
        path.append(encode_segment(values[index])).append(fixed_.at(index + 1));
    }
    return path;
}

std::optional<PathValues> RoutePath::match(std::string_view path) const {
    auto values = values_between(fixed_, path, decode_escapes);
    return values && std::ranges::all_of(*values, stays_data) ? values : std::nullopt;
}

bool RoutePath::resembles(std::string_view path) const {
    const auto read = [](std::string_view text) { return lower_ascii(decode_escapes(text)); };
    return values_between(fixed_, path, read) ||
           values_between(fixed_, path.substr(0, path.find('.', path.rfind('/'))), read);
}

bool RoutePath::may_stray_to(const RoutePath& other) const {
    // No fixed part holds a line feed, so it stands for any value.
    const auto example = [](const RoutePath& path) {
        std::string text = path.fill(PathValues(path.names_.size(), "\n"));
        drop_final_slash(text);
        return text;
    };
    const std::string own = example(*this);
    const std::size_t shared = std::min(fixed_.front().size(), other.fixed_.front().size());
    return !names_.empty() &&
           is_same_name(fixed_.front().substr(0, shared), other.fixed_.front().substr(0, shared)) &&
           std::ranges::count(own, '/') == std::ranges::count(example(other), '/') &&
           !other.resembles(own);
}

}  // namespace sanquan::client
