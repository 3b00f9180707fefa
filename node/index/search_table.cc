#include "node/index/search_table.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <set>
#include <unordered_map>

#include "node/index/index_keys.h"
#include "node/index/search_words.h"

namespace sanquan::node {
namespace {

// SECURITY: closed datasets keep their terms apart, so that not even the cost of a stranger's search tells of them.
constexpr char kOpenTerms = 'o';
constexpr char kClosedTerms = 'c';
constexpr unsigned kPostedInTitle = 0;
constexpr unsigned kPostedElsewhere = 1;
constexpr unsigned kRowBytes = 4;
constexpr std::size_t kTermsPerScan = 512;

std::string titles_of(const CatalogueEntry& entry) {
    std::string text = entry.dataset().title().zh() + ' ' + entry.dataset().title().en();
    for (const auto& translation : entry.details().translations()) {
        text += ' ' + translation.title();
    }
    return text;
}

std::string other_texts_of(const CatalogueEntry& entry) {
    const wire::Dataset& dataset = entry.dataset();
    const wire::DatasetDetails& details = entry.details();
    std::string text = entry.code + ' ' + dataset.identifier() + ' ' + dataset.publisher() + ' ' +
                       details.description().zh() + ' ' + details.description().en();
    for (const auto* list : {&dataset.keywords(), &details.themes(), &details.publisher_path()}) {
        for (const std::string& item : *list) {
            text += ' ' + item;
        }
    }
    for (const auto& translation : details.translations()) {
        text += ' ' + translation.description();
    }
    return text;
}

}  // namespace

Status SearchTable::put(const std::vector<CatalogueEntry>& entries) {
    const std::size_t first = rows_.size();
    std::unordered_map<Bytes, Bytes> postings;
    for (const CatalogueEntry& entry : entries) {
        Row row{facets_.make_row(entry)};
        row.is_in_public_terms = row.is_open || entry.is_on_application;
        row.revisions = entry.current.revisions();
        if (const auto known = row_of_.find(row.code); known != row_of_.end()) {
            Row& old = rows_[known->second];
            kept_.remove(old);
            if (old.revisions == row.revisions &&
                old.is_in_public_terms == row.is_in_public_terms) {
                old = std::move(row);
                kept_.add(old);
                continue;
            }
            old.is_current = false;
        }
        const auto post = [&](const std::string& text, unsigned where) {
            const Bytes posting =
                index_keys::with_number({}, (rows_.size() - first) << 1U | where, 2);
            for (const std::string& term : terms_of(text)) {
                Bytes& list = postings[(row.is_in_public_terms ? kOpenTerms : kClosedTerms) + term];
                if (!list.ends_with(posting)) {
                    list += posting;
                }
            }
        };
        post(titles_of(entry), kPostedInTitle);
        post(other_texts_of(entry), kPostedElsewhere);
        row_of_[row.code] = static_cast<std::uint32_t>(rows_.size());
        kept_.add(rows_.emplace_back(std::move(row)));
    }
    KvBatch batch;
    for (const auto& [term, list] : postings) {
        batch.put(index_keys::with_number(term, first, kRowBytes), list);
    }
    return batch.empty() ? Status() : terms_->write(batch, /*sync=*/false);
}

Status SearchTable::mark(const Bytes& prefix, std::uint64_t bit, double& work) {
    for (KvRange range{prefix, {}, kTermsPerScan};;) {
        SANQUAN_TRY_ASSIGN(const auto page, terms_->scan(range));
        ++work;
        for (const auto& [key, list] : page) {
            const auto first = index_keys::number_in(ByteView(key).substr(key.size() - kRowBytes));
            for (std::size_t at = 0; at < list.size(); at += 2) {
                const auto posting = index_keys::number_in(ByteView(list).substr(at, 2));
                const std::size_t row = first + (posting >> 1U);
                if (row >= found_.size()) {
                    return fail(Code::kCorrupt, "the search index is damaged; ask again");
                }
                if (found_[row].anywhere == 0) {
                    marked_.push_back(static_cast<std::uint32_t>(row));
                }
                found_[row].anywhere |= bit;
                found_[row].in_title |= (posting & 1U) == kPostedInTitle ? bit : 0;
            }
        }
        if (page.size() < kTermsPerScan) {
            return {};
        }
        range.after = page.back().first;
    }
}

Relevance SearchTable::Found::relevance(const SearchWords& words) const {
    const auto suffices = [&words](std::uint64_t mask) {
        return std::ranges::all_of(words.needs,
                                   [mask](std::uint64_t need) { return (mask & need) != 0; });
    };
    if (!suffices(anywhere)) {
        return Relevance::kNone;
    }
    if (suffices(in_title)) {
        return (words.as_typed & ~in_title) == 0 ? Relevance::kTitleAsTyped : Relevance::kTitle;
    }
    return (words.as_typed & ~anywhere) == 0 ? Relevance::kTextAsTyped : Relevance::kText;
}

bool SearchTable::Row::is_offered_to(const SearchQuestion& question) const {
    return is_current &&
           (is_open || question.sees_closed ||
            (is_in_public_terms && question.sees_on_application)) &&
           (!question.among || std::ranges::binary_search(*question.among, asset(), std::less<>()));
}

Result<std::vector<SearchTable::Hit>> SearchTable::match(const SearchQuestion& question,
                                                         double& work) {
    for (const std::uint32_t row : std::exchange(marked_, {})) {
        found_[row] = {};
    }
    found_.resize(rows_.size());
    std::uint64_t bit = 1;
    for (const std::string& prefix : question.words.prefixes) {
        SANQUAN_TRY(mark(kOpenTerms + prefix, bit, work));
        if (question.sees_closed) {
            SANQUAN_TRY(mark(kClosedTerms + prefix, bit, work));
        }
        bit <<= 1U;
    }
    if (question.words.needs.empty()) {
        marked_.resize(rows_.size());
        std::iota(marked_.begin(), marked_.end(), 0U);
    }
    work += static_cast<double>(marked_.size()) / kSearchedRowsPerToken;
    std::vector<Hit> hits;
    for (const std::uint32_t row : marked_) {
        const Relevance relevance = found_[row].relevance(question.words);
        if (relevance != Relevance::kNone && rows_[row].is_offered_to(question)) {
            hits.emplace_back(row, relevance);
        }
    }
    return hits;
}

KeptSearches::Rows SearchTable::current_rows() const {
    KeptSearches::Rows rows;
    rows.reserve(size());
    for (const auto& known : row_of_) {
        rows.push_back(&rows_[known.second]);
    }
    return rows;
}

Result<SearchResult> SearchTable::find(const SearchQuestion& question) {
    if (question.words.prefixes.empty() && !question.wants_all && !question.among &&
        !question.sees_on_application) {
        return kept_.find(question, facets_, [this] { return current_rows(); });
    }
    SearchResult result;
    SANQUAN_TRY_ASSIGN(auto hits, match(question, result.work));
    if (question.wants_all) {
        std::ranges::sort(hits, {}, [this](const Hit& hit) { return rows_[hit.first].asset(); });
        for (const auto& [row, relevance] : hits) {
            result.codes.emplace_back(rows_[row].asset());
            result.relevance.push_back(relevance);
        }
        result.total = result.codes.size();
        return result;
    }
    const std::vector<std::uint32_t> wanted = facets_.find(question.filters);
    FacetCounts counts;
    std::set<std::string> best;  // as cursors; one more than the page holds
    std::string place;
    for (const auto& [number, relevance] : hits) {
        const Row& row = rows_[number];
        if (!row.has_all(wanted)) {
            continue;
        }
        ++result.total;
        if (question.wants_counts) {
            row.count_in(counts);
        }
        place.assign(1, search_rank(relevance, row.is_withdrawn)).append(row.asset());
        const bool is_full = best.size() > question.limit;
        if (place > question.cursor && (!is_full || place < *best.rbegin())) {
            best.insert(place);
            if (is_full) {
                best.erase(--best.end());
            }
        }
    }
    if (best.size() > question.limit) {
        best.erase(--best.end());
        result.next_cursor = *best.rbegin();
    }
    for (const std::string& hit : best) {
        result.codes.push_back(hit.substr(1));
    }
    result.counts = facets_.commonest(counts);
    return result;
}

}  // namespace sanquan::node
