// Reads whole numbers from text. Pure; any thread.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace sanquan {

// The number that fills all of `text`, if it fits the type. Leading zeros are accepted. Spaces and "+" are not, and
// "-" only for a signed type. Rules depend on this grammar, so it never changes.
template <std::integral Number>
std::optional<Number> parse_whole(std::string_view text, int base = 10) {
    Number number{};
    const auto [stop, error] =
        std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc{} || stop != text.data() + text.size()) {
        return std::nullopt;
    }
    return number;
}

}  // namespace sanquan
