// The headers that pass between a buyer's program and a seller's service. Both ends of a call use it. Stateless; any thread.
//
// The case of a header's name never matters.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sanquan::client {

using CallHeaders = std::vector<std::pair<std::string, std::string>>;

// Besides Accept and Content-Type.
inline constexpr auto kPassedRequestHeaders = std::to_array<std::string_view>(
    {"Accept-Encoding", "If-Match", "If-Modified-Since", "If-None-Match", "If-Range",
     "If-Unmodified-Since", "Prefer", "Range", "Range-Unit"});

std::string lower_ascii(std::string_view text);
bool is_same_name(std::string_view one, std::string_view other);
// Without the spaces and tabs at its ends.
std::string_view without_blanks(std::string_view text);
// Printable ASCII, so that it cannot end a header or steer a terminal.
bool is_header_text(std::string_view text);
// The first value of that name, or an empty text.
std::string_view header_value(const CallHeaders& headers, std::string_view name);

bool is_passed_request_header(std::string_view name);
// What the headers add to a request's identity, because they select another answer. It is empty for most requests.
std::string selecting_headers(const CallHeaders& headers);

// Whether it passes to the buyer even if the API's file does not name it.
bool is_usual_answer_header(std::string_view name);
// False for headers that steer a connection, a login, a browser or the payment.
bool may_pass_to_buyer(std::string_view name);

// Whether the value is one link or, in Link, a list of them (RFC 8288).
bool is_link_header(std::string_view name);
using LinkChange = std::function<std::optional<std::string>(std::string_view link)>;
// The value of such a header with each link changed, or left out if `change` gives nothing.
std::string change_links(std::string_view name, std::string_view value, const LinkChange& change);
// The link with rel="next" in the value of Link, or an empty text.
std::string_view next_link(std::string_view value);

}  // namespace sanquan::client
