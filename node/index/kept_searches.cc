#include "node/index/kept_searches.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

namespace sanquan::node {
namespace {

std::pair<char, std::string_view> place_of_match(const FacetRow* row) {
    return {search_rank(Relevance::kTitle, row->is_withdrawn), row->asset()};
}

std::string cursor_of_match(const FacetRow* row) {
    const auto [rank, code] = place_of_match(row);
    return std::string(1, rank).append(code);
}

auto seek_match(const KeptSearches::Rows& matches, const FacetRow& row) {
    return std::ranges::lower_bound(matches, place_of_match(&row), {}, place_of_match);
}

}  // namespace

void KeptSearches::add(const FacetRow& row) {
    for (auto& [terms, matches, counts] : searches_) {
        if (!terms.fits(row)) {
            continue;
        }
        matches.insert(seek_match(matches, row), &row);
        if (terms.wants_counts) {
            row.count_in(counts);
        }
    }
}

void KeptSearches::remove(const FacetRow& row) {
    for (auto& [terms, matches, counts] : searches_) {
        if (!terms.fits(row)) {
            continue;
        }
        matches.erase(seek_match(matches, row));
        for (const std::uint32_t value : row.values) {
            if (terms.wants_counts && --counts[value] == 0) {
                counts.erase(value);
            }
        }
    }
}

void KeptSearches::begin_search(const Terms& terms, const Rows& all) {
    if (searches_.size() == kSearchesMax) {
        searches_.pop_back();
    }
    Search search{terms, {}, {}};
    Rows withdrawn;
    for (const FacetRow* row : all) {
        if (!terms.fits(*row)) {
            continue;
        }
        (row->is_withdrawn ? withdrawn : search.matches).push_back(row);
        if (terms.wants_counts) {
            row->count_in(search.counts);
        }
    }
    search.matches.insert(search.matches.end(), withdrawn.begin(), withdrawn.end());
    searches_.push_front(std::move(search));
}

SearchResult KeptSearches::find(const SearchQuestion& question, const FacetNumbers& numbers,
                                const std::function<Rows()>& all) {
    SearchResult result;
    const Terms terms{question.filters, numbers.find(question.filters), question.sees_closed,
                      question.wants_counts};
    if (const auto known = std::ranges::find(searches_, terms, &Search::terms);
        known != searches_.end()) {
        searches_.splice(searches_.begin(), searches_, known);
    } else {
        const Rows rows = all();
        begin_search(terms, rows);
        result.work = static_cast<double>(rows.size()) / kSearchedRowsPerToken;
    }
    const Search& search = searches_.front();
    result.total = search.matches.size();
    result.counts = numbers.commonest(search.counts);
    auto next = std::ranges::upper_bound(search.matches, question.cursor, {}, cursor_of_match);
    for (; next != search.matches.end() && result.codes.size() < question.limit; ++next) {
        result.codes.emplace_back((*next)->asset());
    }
    if (next != search.matches.end() && !result.codes.empty()) {
        result.next_cursor = cursor_of_match(*(next - 1));
    }
    return result;
}

}  // namespace sanquan::node
