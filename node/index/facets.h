// The values by which searches filter and count assets. They are numbered, to keep each asset's row short. One thread at a time.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ledger/model/asset_code.h"
#include "node/index/catalogue_entry.h"

namespace sanquan::node {

// What a search can filter and count by.
inline constexpr std::array<const char*, 10> kFacets = {
    "sector",    "region",    "owner",   "status", "access",
    "catalogue", "publisher", "license", "format", "gone"};

using FacetValue = std::pair<std::string_view, std::string>;  // one of kFacets, and a value

using FacetCounts = std::unordered_map<std::uint32_t, std::uint32_t>;  // by a value's number

struct FacetRow {
    using PackedCode = std::array<char, kAssetCodeBytes>;

    PackedCode code{};
    bool is_open = false;
    bool is_withdrawn = false;
    std::vector<std::uint32_t> values;

    [[nodiscard]] std::string_view asset() const { return {code.data(), code.size()}; }
    [[nodiscard]] bool has_all(const std::vector<std::uint32_t>& wanted) const;
    void count_in(FacetCounts& counts) const;
};

class FacetNumbers {
  public:
    // Gives numbers to the entry's new values.
    FacetRow make_row(const CatalogueEntry& entry);
    // An unknown value gets a number that no row has.
    [[nodiscard]] std::vector<std::uint32_t> find(const std::vector<FacetValue>& filters) const;
    // The commonest values of each facet, with their counts.
    [[nodiscard]] std::vector<std::pair<FacetValue, std::uint32_t>> commonest(
        const FacetCounts& counts) const;

  private:
    std::map<FacetValue, std::uint32_t> values_;
    std::vector<const FacetValue*> numbered_;  // the keys of `values_`
};

}  // namespace sanquan::node
