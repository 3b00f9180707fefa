#include "client/lib/call_headers.h"

#include <algorithm>

#include "client/lib/take_text.h"

namespace sanquan::client {
namespace {

char lower_letter(char letter) {
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

// A final * stands for any ending.
bool is_among_names(std::string_view name, std::initializer_list<std::string_view> patterns) {
    return std::ranges::any_of(patterns, [name](std::string_view pattern) {
        const std::size_t length =
            pattern.ends_with('*') ? pattern.size() - 1 : std::string_view::npos;
        return is_same_name(name.substr(0, length), pattern.substr(0, length));
    });
}

// Like take_until, but a separator between quotes does not count.
std::string_view take_unquoted(std::string_view& rest, char separator) {
    std::size_t end = 0;
    for (bool is_quoted = false; end < rest.size() && (is_quoted || rest[end] != separator);) {
        is_quoted = is_quoted != (rest[end] == '"');
        end += is_quoted && rest[end] == '\\' ? 2U : 1U;
    }
    const std::string_view taken = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    return taken;
}

struct ListedLink {
    std::string_view target;
    std::string_view parameters;
};

std::optional<ListedLink> take_link(std::string_view& rest) {
    take_until(rest, "<");
    if (rest.find('>') == std::string_view::npos) {
        return std::nullopt;
    }
    return ListedLink{take_until(rest, ">"), take_unquoted(rest, ',')};
}

}  // namespace

std::string lower_ascii(std::string_view text) {
    std::string lower(text);
    std::ranges::transform(lower, lower.begin(), lower_letter);
    return lower;
}

bool is_same_name(std::string_view one, std::string_view other) {
    return std::ranges::equal(one, other, [](char left, char right) {
        return lower_letter(left) == lower_letter(right);
    });
}

std::string_view without_blanks(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t") + 1);
}

bool is_header_text(std::string_view text) {
    return std::ranges::all_of(text, [](char one) { return one >= ' ' && one <= '~'; });
}

std::string_view header_value(const CallHeaders& headers, std::string_view name) {
    const auto found = std::ranges::find_if(
        headers, [name](const auto& header) { return is_same_name(header.first, name); });
    return found == headers.end() ? std::string_view() : found->second;
}

bool is_passed_request_header(std::string_view name) {
    return std::ranges::any_of(kPassedRequestHeaders,
                               [name](std::string_view one) { return is_same_name(one, name); });
}

std::string selecting_headers(const CallHeaders& headers) {
    std::string text;
    for (const std::string_view name : {"Prefer", "Range", "Range-Unit"}) {
        if (const std::string_view value = header_value(headers, name); !value.empty()) {
            text.append("\r").append(name).append(":").append(value);
        }
    }
    return text;
}

bool is_usual_answer_header(std::string_view name) {
    const std::string_view bare = name.substr(is_among_names(name, {"x-*"}) ? 2 : 0);
    return is_among_names(name, {"etag", "last-modified", "vary", "retry-after", "accept-ranges",
                                 "content-encoding", "content-language", "content-disposition",
                                 "content-range", "range-unit", "preference-applied", "deprecation",
                                 "sunset"}) ||
           is_link_header(name) ||
           is_among_names(bare, {"total*", "page*", "pagination*", "paging*", "per-page", "next",
                                 "next-*", "prev-*", "previous-*", "current-page", "last-page",
                                 "cursor*", "continuation*", "has-more", "has-next*"}) ||
           is_among_names(bare, {"count", "result-count", "offset", "limit", "wp-total*",
                                 "ratelimit*", "rate-limit*"});
}

bool may_pass_to_buyer(std::string_view name) {
    const auto is_plain = [](char one) {
        return (one >= 'a' && one <= 'z') || (one >= '0' && one <= '9') || one == '-' || one == '_';
    };
    return !is_among_names(
               name, {"", "x-sanquan-*", "content-type", "content-length", "cache-control",
                      "x-content-type-options", "connection", "keep-alive", "transfer-encoding",
                      "trailer", "upgrade", "date", "server", "proxy-*", "alt-svc"}) &&
           !is_among_names(name, {"set-cookie*", "authorization", "www-authenticate", "refresh",
                                  "access-control-*", "content-security-*", "referrer-policy",
                                  "strict-transport-security", "clear-site-data", "x-accel-*",
                                  "x-sendfile*"}) &&
           std::ranges::all_of(name, is_plain, lower_letter);
}

bool is_link_header(std::string_view name) {
    return is_among_names(name, {"link", "location", "content-location", "operation-location"});
}

std::string change_links(std::string_view name, std::string_view value, const LinkChange& change) {
    if (!is_same_name(name, "Link")) {
        return change(value).value_or("");
    }
    std::string changed;
    while (const auto link = take_link(value)) {
        if (const auto target = change(link->target)) {
            changed.append(changed.empty() ? "<" : ", <").append(*target).append(">");
            changed.append(link->parameters);
        }
    }
    return changed;
}

std::string_view next_link(std::string_view value) {
    while (auto link = take_link(value)) {
        while (!link->parameters.empty()) {
            std::string_view parameter = take_unquoted(link->parameters, ';');
            const std::string_view name = without_blanks(take_until(parameter, "="));
            std::string words = ' ' + lower_ascii(parameter) + ' ';
            std::ranges::replace(words, '"', ' ');
            if (is_same_name(name, "rel") && words.find(" next ") != std::string::npos) {
                return link->target;
            }
        }
    }
    return {};
}

}  // namespace sanquan::client
