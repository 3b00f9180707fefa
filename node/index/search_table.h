// Finds and counts datasets. Terms stay on disk, so memory holds one short row per dataset however long its texts are.
// One thread at a time.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ledger/model/asset_code.h"
#include "ledger/store/kv_store.h"
#include "node/index/catalogue_entry.h"
#include "node/index/search_words.h"

namespace sanquan::node {

// What a search can filter and count by.
inline constexpr std::array<const char*, 10> kFacets = {
    "sector",    "region",    "owner",   "status", "access",
    "catalogue", "publisher", "license", "format", "gone"};

using FacetValue = std::pair<std::string_view, std::string>;  // one of kFacets, and a value

// How well a dataset matches, the best first.
enum class Relevance : std::uint8_t { kTitleAsTyped, kTitle, kTextAsTyped, kText, kNone };

// The digit before the asset code in a cursor.
char search_rank(Relevance relevance, bool is_withdrawn);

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

class SearchTable {
  public:
    static constexpr std::size_t kBatchEntriesMax = 1'000;

    // `terms` must be empty.
    explicit SearchTable(std::unique_ptr<KvStore> terms) : terms_(std::move(terms)) {}

    // Adds or replaces up to kBatchEntriesMax entries. After kIo or kCorrupt, discard the table.
    Status put(const std::vector<CatalogueEntry>& entries);
    // A question with words visits only the rows that have one of them. kIo, kCorrupt.
    Result<SearchResult> find(const SearchQuestion& question);

    [[nodiscard]] std::size_t size() const { return row_of_.size(); }
    // Whether replaced rows outnumber current ones, so that a new table would be much smaller.
    [[nodiscard]] bool is_worn() const { return rows_.size() > 2 * size() + kBatchEntriesMax; }

  private:
    using PackedCode = std::array<char, kAssetCodeBytes>;
    // A revised dataset gets a new row, so stored terms never change.
    struct Row {
        PackedCode code{};
        bool is_current = true;
        bool is_open = false;
        bool is_in_public_terms = false;  // open, or on application
        bool is_withdrawn = false;
        std::uint32_t revisions = 0;
        std::vector<std::uint32_t> values;  // numbers from `values_`

        [[nodiscard]] std::string_view asset() const { return {code.data(), code.size()}; }
        [[nodiscard]] bool is_offered_to(const SearchQuestion& question) const;
    };
    // The prefixes that a row has, as masks of SearchWords.
    struct Found {
        std::uint64_t in_title = 0;
        std::uint64_t anywhere = 0;

        [[nodiscard]] Relevance relevance(const SearchWords& words) const;
    };

    using Hit = std::pair<std::uint32_t, Relevance>;  // a row, and how well it matches
    using Counts = std::unordered_map<std::uint32_t, std::uint32_t>;  // by number from `values_`

    void set_facets(Row& row, const CatalogueEntry& entry);
    Status mark(const Bytes& prefix, std::uint64_t bit, double& work);
    Result<std::vector<Hit>> match(const SearchQuestion& question, double& work);
    void add_counts(const Counts& counts, SearchResult& result) const;

    // Key: audience, term, the batch's first row. Value: two bytes per row, its offset and whether the term is outside the title.
    std::unique_ptr<KvStore> terms_;
    std::deque<Row> rows_;
    std::map<PackedCode, std::uint32_t> row_of_;
    std::map<FacetValue, std::uint32_t> values_;
    std::vector<const FacetValue*> numbered_;  // the keys of `values_`
    // Of the latest question. Only the rows in `marked_` have to be cleared for the next one.
    std::vector<Found> found_;
    std::vector<std::uint32_t> marked_;
};

}  // namespace sanquan::node
