// Reads a request's target or header from left to right. Pure; any thread.
#pragma once

#include <algorithm>
#include <string_view>

namespace sanquan::client {

// Removes the text up to and including `separator` from `rest`, and returns what stood before the separator.
inline std::string_view take_until(std::string_view& rest, std::string_view separator) {
    const std::size_t end = std::min(rest.find(separator), rest.size());
    const std::string_view taken = rest.substr(0, end);
    rest.remove_prefix(std::min(end + separator.size(), rest.size()));
    return taken;
}

// The value of the next "NAME=VALUE, " of an Authorization header; empty if another name stands there.
inline std::string_view take_credential(std::string_view& rest, std::string_view prefix) {
    const std::string_view field = take_until(rest, ", ");
    return field.starts_with(prefix) ? field.substr(prefix.size()) : std::string_view();
}

}  // namespace sanquan::client
