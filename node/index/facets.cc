#include "node/index/facets.h"

#include <algorithm>
#include <cstddef>
#include <set>

namespace sanquan::node {
namespace {

constexpr std::ptrdiff_t kCountedValuesMax = 25;
// BOUND: what one dataset's formats add to memory.
constexpr std::size_t kFormatsMax = 16;
constexpr std::size_t kFormatBytesMax = 128;

std::set<FacetValue> facets_of(const CatalogueEntry& entry) {
    const wire::Dataset& dataset = entry.dataset();
    std::set<FacetValue> values{{"format", dataset.media_type()}};
    for (const auto& file : entry.details().distributions()) {
        const std::string& format = file.media_type().empty() ? file.format() : file.media_type();
        if (values.size() < kFormatsMax && format.size() <= kFormatBytesMax) {
            values.emplace("format", format);
        }
    }
    for (const auto& share : entry.asset.owners()) {
        values.emplace("owner", share.organisation());
    }
    const std::string& licence_name = entry.details().license_name();
    values.emplace("license", licence_name.empty() ? dataset.license() : licence_name);
    values.emplace("sector", sector_of(entry.code));
    values.emplace("region", region_of(entry.code));
    values.emplace("status", wire::AssetStatus_Name(entry.asset.status()));
    values.emplace("access", wire::AccessLevel_Name(entry.asset.access()));
    values.emplace("catalogue", dataset.catalogue());
    values.emplace("publisher", dataset.publisher());
    values.emplace("gone", entry.current.gone() ? "true" : "false");
    return values;
}

}  // namespace

bool FacetRow::has_all(const std::vector<std::uint32_t>& wanted) const {
    return std::ranges::all_of(wanted, [this](std::uint32_t value) {
        return std::ranges::find(values, value) != values.end();
    });
}

void FacetRow::count_in(FacetCounts& counts) const {
    for (const std::uint32_t value : values) {
        ++counts[value];
    }
}

FacetRow FacetNumbers::make_row(const CatalogueEntry& entry) {
    const std::set<FacetValue> values = facets_of(entry);
    FacetRow row;
    entry.code.copy(row.code.data(), row.code.size());
    row.is_open = entry.asset.access() == wire::PUBLIC;
    row.is_withdrawn = entry.is_withdrawn();
    row.values.reserve(values.size());
    for (const FacetValue& value : values) {
        const auto next = static_cast<std::uint32_t>(values_.size());
        const auto [known, is_new] = values_.try_emplace(value, next);
        if (is_new) {
            numbered_.push_back(&known->first);
        }
        row.values.push_back(known->second);
    }
    return row;
}

std::vector<std::uint32_t> FacetNumbers::find(const std::vector<FacetValue>& filters) const {
    std::vector<std::uint32_t> wanted(filters.size());
    std::ranges::transform(filters, wanted.begin(), [this](const FacetValue& filter) {
        const auto known = values_.find(filter);
        return known == values_.end() ? UINT32_MAX : known->second;
    });
    return wanted;
}

std::vector<std::pair<FacetValue, std::uint32_t>> FacetNumbers::commonest(
    const FacetCounts& counts) const {
    std::map<std::string_view, std::vector<std::pair<std::uint32_t, std::string_view>>> facets;
    for (const auto& [number, count] : counts) {
        facets[numbered_[number]->first].emplace_back(count, numbered_[number]->second);
    }
    std::vector<std::pair<FacetValue, std::uint32_t>> best;
    for (auto& [facet, found] : facets) {
        const auto end = found.begin() + std::min(std::ssize(found), kCountedValuesMax);
        std::partial_sort(found.begin(), end, found.end(), [](const auto& a, const auto& b) {
            return a.first != b.first ? a.first > b.first : a.second < b.second;
        });
        found.erase(end, found.end());
        for (const auto& [count, value] : found) {
            best.emplace_back(FacetValue(facet, value), count);
        }
    }
    return best;
}

}  // namespace sanquan::node
