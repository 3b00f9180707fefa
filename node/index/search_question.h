// What a search for assets asks and finds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/index/facets.h"
#include "node/index/search_words.h"

namespace sanquan::node {

inline constexpr double kSearchedRowsPerToken = 10'000;

// How well a dataset matches, the best first.
enum class Relevance : std::uint8_t { kTitleAsTyped, kTitle, kTextAsTyped, kText, kNone };

// The digit before the asset code in a cursor.
inline char search_rank(Relevance relevance, bool is_withdrawn) {
    const char rank = relevance <= Relevance::kTitle ? '0' : '1';
    return is_withdrawn ? '2' : rank;
}

struct SearchQuestion {
    SearchWords words;
    std::vector<FacetValue> filters;
    std::optional<std::vector<std::string>> among;  // the only codes that may match, sorted
    bool wants_counts = true;
    bool sees_closed = false;
    bool sees_on_application = false;  // as the shop does, whatever the access level
    std::string cursor;                // empty, or the last hit's rank (one digit) and asset code
    std::size_t limit = 1;
    bool wants_all = false;  // every match, in code order, without filters, pages or counts
};

struct SearchResult {
    std::vector<std::string> codes;    // matches in the title first, withdrawn datasets last
    std::vector<Relevance> relevance;  // of each code, with `wants_all`
    std::string next_cursor;
    std::size_t total = 0;
    std::vector<std::pair<FacetValue, std::uint32_t>> counts;  // each facet's commonest values
    double work = 0;                                           // for Answer::work
};

}  // namespace sanquan::node
