// A set of block heights, kept as spans.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace sanquan::node {

class HeightSet {
  public:
    HeightSet() = default;
    // Both ends belong to a span, which is empty if `last` is the lower one.
    HeightSet(std::uint64_t first, std::uint64_t last) { add(first, last); }

    void add(std::uint64_t first, std::uint64_t last);
    void add(const HeightSet& other);
    [[nodiscard]] HeightSet without(const HeightSet& other) const;

    [[nodiscard]] bool contains(std::uint64_t height) const;
    [[nodiscard]] bool empty() const { return spans_.empty(); }
    // 0 for the empty set.
    [[nodiscard]] std::uint64_t last() const { return empty() ? 0 : spans_.rbegin()->second; }
    // The last height of each span, by its first.
    [[nodiscard]] const std::map<std::uint64_t, std::uint64_t>& spans() const { return spans_; }
    // "1 to 263, 270", or "none".
    [[nodiscard]] std::string text() const;

  private:
    std::map<std::uint64_t, std::uint64_t> spans_;
};

}  // namespace sanquan::node
