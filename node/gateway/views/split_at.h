// Takes apart a parameter that lists several values.
#pragma once

#include <ranges>
#include <string>
#include <vector>

namespace sanquan::node {

inline std::vector<std::string> split_at(const std::string& text, char separator) {
    std::vector<std::string> parts;
    for (const auto part : std::views::split(text, separator)) {
        parts.emplace_back(part.begin(), part.end());
    }
    return parts;
}

}  // namespace sanquan::node
