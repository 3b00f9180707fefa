// The matches of the latest searches without words, kept current as assets change. Only the first page of a new
// combination of filters visits every asset. One thread at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <vector>

#include "node/index/search_question.h"

namespace sanquan::node {

class KeptSearches {
  public:
    // BOUND: each takes a pointer for each match.
    static constexpr std::size_t kSearchesMax = 32;

    using Rows = std::vector<const FacetRow*>;

    // The row must neither move nor change until it is removed. An asset has one row at a time.
    void add(const FacetRow& row);
    void remove(const FacetRow& row);

    // One page. For a new search, `all` supplies the present rows in code order.
    SearchResult find(const SearchQuestion& question, const FacetNumbers& numbers,
                      const std::function<Rows()>& all);

  private:
    struct Terms {
        // SECURITY: unknown values share a number. If they shared a search, its speed would tell the values of closed assets.
        std::vector<FacetValue> filters;
        std::vector<std::uint32_t> wanted;
        bool sees_closed = false;
        bool wants_counts = false;

        bool operator==(const Terms&) const = default;
        [[nodiscard]] bool fits(const FacetRow& row) const {
            return (row.is_open || sees_closed) && row.has_all(wanted);
        }
    };
    struct Search {
        Terms terms;
        Rows matches;  // in the order of the pages
        FacetCounts counts;
    };

    void begin_search(const Terms& terms, const Rows& all);

    std::list<Search> searches_;  // the latest first
};

}  // namespace sanquan::node
