#include "node/repair/height_set.h"

#include <algorithm>
#include <iterator>

namespace sanquan::node {

void HeightSet::add(std::uint64_t first, std::uint64_t last) {
    last = std::min(last, UINT64_MAX - 1);  // so that every span has a height after it
    if (first > last) {
        return;
    }
    auto after = spans_.upper_bound(last + 1);
    while (after != spans_.begin() && std::prev(after)->second + 1 >= first) {
        --after;
        first = std::min(first, after->first);
        last = std::max(last, after->second);
        after = spans_.erase(after);
    }
    spans_.emplace_hint(after, first, last);
}

void HeightSet::add(const HeightSet& other) {
    for (const auto& [first, last] : other.spans_) {
        add(first, last);
    }
}

HeightSet HeightSet::without(const HeightSet& other) const {
    HeightSet rest;
    for (const auto& [begin, last] : spans_) {
        std::uint64_t first = begin;
        for (const auto& [cut_first, cut_last] : other.spans_) {
            if (cut_first > first) {
                rest.add(first, std::min(last, cut_first - 1));
            }
            first = std::max(first, cut_last + 1);
        }
        rest.add(first, last);
    }
    return rest;
}

bool HeightSet::contains(std::uint64_t height) const {
    const auto after = spans_.upper_bound(height);
    return after != spans_.begin() && std::prev(after)->second >= height;
}

std::string HeightSet::text() const {
    std::string text;
    for (const auto& [first, last] : spans_) {
        text.append(text.empty() ? "" : ", ").append(std::to_string(first));
        if (last > first) {
            text.append(" to ").append(std::to_string(last));
        }
    }
    return empty() ? "none" : text;
}

}  // namespace sanquan::node
