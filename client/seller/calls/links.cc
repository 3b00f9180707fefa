#include "client/seller/calls/links.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <filesystem>

#include "client/lib/call_headers.h"
#include "client/lib/call_protocol.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

struct ResolvedLink {
    std::string host;  // in lower case, without port and brackets; empty in a relative link
    std::string path;
    std::string tail;  // query and fragment
};

std::string_view path_of_target(std::string_view target) {
    return target.substr(0, target.find_first_of("?#"));
}

// RFC 3986 section 5.2. A link of another scheme than HTTP gets no path.
ResolvedLink resolve_link(std::string_view asked_target, std::string_view link) {
    std::string_view path = path_of_target(link);
    ResolvedLink resolved{{}, {}, client::escape_invisible(link.substr(path.size()), " <>\"")};
    if (const std::size_t colon = path.find(':'); colon < path.find('/')) {
        const std::string scheme = client::lower_ascii(path.substr(0, colon));
        if (scheme != "http" && scheme != "https") {
            return {};
        }
        path.remove_prefix(colon + 1);
    }
    if (path.starts_with("//")) {
        const std::size_t end = std::min(path.find('/', 2), path.size());
        const std::string_view place = path.substr(2, end - 2);
        resolved.host =
            client::lower_ascii(place.starts_with('[') ? place.substr(1, place.find(']') - 1)
                                                       : place.substr(0, place.find(':')));
        path = end == path.size() ? "/" : path.substr(end);
    }
    std::filesystem::path whole(path_of_target(asked_target));
    resolved.path = (path.empty() ? whole : whole.replace_filename(path)).lexically_normal();
    return resolved;
}

// Behind a gateway or in a container, a service knows itself by such a name.
bool looks_inner(std::string_view host) {
    return host.find('.') == kNowhere || host.ends_with(".internal") || host.ends_with(".local") ||
           client::host_kind(host) == client::HostKind::kAddress;
}

bool is_public_link(const ServedApi& api, std::string_view link) {
    return std::ranges::any_of(
        api.public_links, [link](const std::string& start) { return link.starts_with(start); });
}

// A fixed path goes before one with parameters, because it is that one's neighbour. GET goes before POST.
std::optional<std::string> route_of_link(const ServedApi& api, const ResolvedLink& link) {
    const bool is_template = link.path.find('{') != kNowhere;
    if (link.path.empty() || is_template || shows_address(api, link.tail)) {
        return std::nullopt;
    }
    for (const std::string_view method : {"GET", "POST"}) {
        for (const auto& [name, route] : api.routes) {
            const auto values = route.method == method ? route.path.match(link.path) : std::nullopt;
            if (values && !route.is_neighbour(link.path)) {
                return '/' + name + client::path_values_text(*values) + link.tail;
            }
        }
    }
    return std::nullopt;
}

bool is_link_member(std::string_view name) {
    const std::string lower = client::lower_ascii(name);
    return lower.starts_with("next") || lower.starts_with("prev") || lower == "first" ||
           lower == "last" || lower == "self" || lower == "href";
}

// The body is what the buyer pays for, so only what is surely a link to the service changes.
std::optional<std::string> link_in_body(const ServedApi& api, std::string_view asked_target,
                                        std::string_view quoted, std::string_view base) {
    boost::system::error_code error;
    const boost::json::value value = boost::json::parse(quoted, error);
    const std::string_view text = error ? std::string_view() : std::string_view(value.as_string());
    // A blank marks a sentence, except before a query: FastAPI leaves the paths of its links decoded.
    const std::size_t query = text.find('?');
    if (text.empty() || text.find_first_of(" \n", query == kNowhere ? 0 : query) != kNowhere) {
        return std::nullopt;
    }
    const ResolvedLink link = resolve_link(asked_target, text);
    if (link.host.empty()) {
        return text.starts_with('/') ? route_of_link(api, link) : std::nullopt;
    }
    if (!client::is_same_name(link.host, api.origin.place.host) || is_public_link(api, text)) {
        return std::nullopt;
    }
    if (const auto route = route_of_link(api, link)) {
        return std::string(base) + *route;
    }
    return looks_inner(link.host) ? std::optional(link.path + link.tail) : std::nullopt;
}

// The place of the quote that ends the string which begins at `start`, or the end of the text.
std::size_t end_of_json_string(std::string_view json, std::size_t start) {
    std::size_t end = json.find('"', start + 1);
    while (end != kNowhere && (end - json.find_last_not_of('\\', end - 1)) % 2 == 0) {
        end = json.find('"', end + 1);
    }
    return std::min(end, json.size());
}

}  // namespace

std::optional<std::string> buyers_link(const ServedApi& api, std::string_view asked_target,
                                       std::string_view link) {
    if (is_public_link(api, link)) {
        return std::string(link);
    }
    const ResolvedLink resolved = resolve_link(asked_target, link);
    // Another page of the same path is the service's own, whatever it calls itself.
    const bool is_own = looks_inner(resolved.host) ||
                        client::is_same_name(resolved.host, api.origin.place.host) ||
                        (resolved.path == path_of_target(asked_target) && !resolved.tail.empty());
    return is_own ? route_of_link(api, resolved) : std::nullopt;
}

std::optional<std::string> target_with_other_slash(std::string_view asked_target,
                                                   std::string_view link) {
    const std::string asked(path_of_target(asked_target));
    const std::string other =
        asked.ends_with('/') ? asked.substr(0, asked.size() - 1) : asked + '/';
    if (other.empty() || client::decode_escapes(resolve_link(asked_target, link).path) !=
                             client::decode_escapes(other)) {
        return std::nullopt;
    }
    return other + std::string(asked_target.substr(asked.size()));
}

bool shows_address(const ServedApi& api, std::string_view text) {
    const client::HostPort& place = api.origin.place;
    if (text.find('%') == kNowhere && text.find(place.host) == kNowhere) {
        return false;
    }
    const std::string plain = client::decode_escapes(text);
    return plain.find("//" + place.host) != kNowhere ||
           plain.find("/\\/" + place.host) != kNowhere ||
           plain.find(client::host_port(place.host, std::to_string(place.port))) != kNowhere;
}

std::optional<std::string> with_buyers_links(const ServedApi& api, std::string_view asked_target,
                                             std::string_view json, std::string_view base) {
    // Most answers have no slash at all, and need no closer look.
    std::size_t start = json.find('/') == kNowhere ? kNowhere : json.find('"');
    std::string changed;
    std::size_t copied = 0;
    std::string_view member;
    while (start != kNowhere && changed.size() <= client::kCallAnswerBytesMax) {
        const std::size_t end = end_of_json_string(json, start);
        const std::string_view text = json.substr(start + 1, end - start - 1);
        const bool may_be_link =
            text.starts_with("http")
                ? text.find(api.origin.place.host) != kNowhere
                : (text.starts_with('/') || text.starts_with("\\/")) && is_link_member(member);
        const auto link =
            may_be_link ? link_in_body(api, asked_target, json.substr(start, text.size() + 2), base)
                        : std::nullopt;
        if (link && *link != text) {
            changed.append(json.substr(copied, start - copied));
            changed.append(boost::json::serialize(boost::json::string(*link)));
            copied = end + 1;
        }
        start = json.find('"', end + 1);
        member = json.substr(end, start - end).find(',') == kNowhere ? text : std::string_view();
    }
    if (copied == 0) {
        return std::nullopt;
    }
    return changed.append(json.substr(copied));
}

}  // namespace sanquan::seller
