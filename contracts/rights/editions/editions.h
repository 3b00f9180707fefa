// Editions: the numbered files of one asset. Pure.
//
//  1. The registered content is edition 1. A batch of live data adds an edition or corrects one, and a processing step
//     corrects a one-off file.
//  2. The grading and the secrecy review of live data approve it as a series, with its described fields and frequency.
//  3. An edition waits while an office demands to see it. By default the secrecy authority does so for personal, important
//     and public data. A processed one waits for the reviews that changed content needs.
//  4. An office's stop bars the edition's content for everybody. A withdrawal or a correction only takes it off sale.
//
// This file reads the records, contracts/assets/edition_log.h writes them, and contracts/market/delivery/included_editions.h says
// which editions a licence includes. The tables are empty before rules version 4.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

// BOUND: an order looks back over this many editions for one that is on sale.
inline constexpr std::uint32_t kEditionsBackMax = 64;

// An empty record if the asset has none.
Shared<wire::SeriesRecord> series_of(const ReadView& view, std::string_view code);

// The highest number; 0 for an asset without content. The asset exists, here and below.
std::uint32_t edition_count(const ReadView& view, std::string_view code);

// The asset's present content, as an edition that has no record yet.
wire::EditionRecord present_content_as_edition(const ReadView& view, std::string_view code,
                                               std::uint32_t number);

// Edition 1 is made up from the registration while it has no record.
std::optional<wire::EditionRecord> find_edition(const ReadView& view, std::string_view code,
                                                std::uint32_t number);

// The edition itself, unless it is a correction.
wire::EditionRecord original_of(const ReadView& view, const wire::EditionRecord& edition);

// The latest edition that has a record and this content; 0 if there is none.
std::uint32_t edition_with(const ReadView& view, std::string_view code, ByteView content);

// What a new order of a series is delivered: its newest edition that is on sale, as corrected. 0 if there is none.
std::uint32_t newest_on_sale(const ReadView& view, std::string_view code);

// Passes unless an office has stopped the content, or has yet to see it as an edition of the asset: kEditionStopped,
// kEditionWaiting.
Verdict require_released(const ReadView& view, std::string_view code, ByteView content);

// Whether the dataset is declared to be real-time data.
bool is_live_data(const ReadView& view, std::string_view code);

// The digest of what the offices approve of a series.
Bytes series_description(const ReadView& view, const Context& context, std::string_view code);

struct SeriesApproval {
    bool is_live = false;
    bool is_graded = false;    // since its description last changed
    bool is_reviewed = false;  // by the secrecy authority, likewise

    [[nodiscard]] bool is_complete() const { return is_live && is_graded && is_reviewed; }
};
SeriesApproval approval_of_series(const ReadView& view, const Context& context,
                                  std::string_view code);

// kNotLiveData, kSeriesNotApproved.
Verdict require_approved_series(const ReadView& view, const Context& context,
                                std::string_view code);

// The offices that must see the next edition, ascending.
std::vector<wire::Role> edition_reviewers(const ReadView& view, const Context& context,
                                          std::string_view code);
// The same for data that is taken to be personal, important or public.
std::vector<wire::Role> reviewers_if_sensitive(const wire::SeriesRecord& series);

// The next edition is late after this moment, which allows half a period of delay. 0 when no frequency is promised.
TimeMs next_edition_due(const wire::SeriesRecord& series);

// Whether the asset still has the owners who named the series' publishers.
bool has_same_owners(const ReadView& view, std::string_view code, const wire::SeriesRecord& series);

// Null unless the present owners have named the organisation.
const wire::Publisher* find_publisher(const ReadView& view, std::string_view code,
                                      const wire::SeriesRecord& series,
                                      std::string_view organisation);

}  // namespace sanquan::contracts
