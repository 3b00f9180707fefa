// Finds and counts datasets. Terms stay on disk, so memory holds one short row per dataset however long its texts are.
// One thread at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "ledger/store/kv_store.h"
#include "node/index/catalogue_entry.h"
#include "node/index/kept_searches.h"

namespace sanquan::node {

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
    // A revised dataset gets a new row, so stored terms never change.
    struct Row : FacetRow {
        bool is_current = true;
        bool is_in_public_terms = false;  // open, or on application
        std::uint32_t revisions = 0;

        [[nodiscard]] bool is_offered_to(const SearchQuestion& question) const;
    };
    // The prefixes that a row has, as masks of SearchWords.
    struct Found {
        std::uint64_t in_title = 0;
        std::uint64_t anywhere = 0;

        [[nodiscard]] Relevance relevance(const SearchWords& words) const;
    };

    using Hit = std::pair<std::uint32_t, Relevance>;  // a row, and how well it matches

    [[nodiscard]] KeptSearches::Rows current_rows() const;
    Status mark(const Bytes& prefix, std::uint64_t bit, double& work);
    Result<std::vector<Hit>> match(const SearchQuestion& question, double& work);

    // Key: audience, term, the batch's first row. Value: two bytes per row, its offset and whether the term is outside the title.
    std::unique_ptr<KvStore> terms_;
    std::deque<Row> rows_;
    std::map<FacetRow::PackedCode, std::uint32_t> row_of_;
    FacetNumbers facets_;
    KeptSearches kept_;
    // Of the latest question. Only the rows in `marked_` have to be cleared for the next one.
    std::vector<Found> found_;
    std::vector<std::uint32_t> marked_;
};

}  // namespace sanquan::node
