// The editions of an asset, as its buyer reads them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/api/requests.h"
#include "client/trade/buy/buyer.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::trade {

struct Edition {
    wire::EditionRecord record;
    Code state = Code::kOk;      // whether anybody may have it now
    Code included = Code::kOk;   // in the licence that was asked about
    std::uint64_t dated_ms = 0;  // the newest edition has the highest; 0 before rules version 5

    [[nodiscard]] std::uint32_t number() const { return record.number(); }
    [[nodiscard]] bool is_stopped() const {
        return state == Code::kEditionStopped || state == Code::kContentWithdrawn;
    }
    // A stop of the whole asset does not count here.
    [[nodiscard]] bool is_held_back() const {
        return is_stopped() || state == Code::kEditionWaiting;
    }
};

struct SeriesHead {
    bool is_live = false;
    std::uint32_t count = 0;
    std::uint32_t revisions = 0;  // rises when an edition that was already recorded changes
    std::uint64_t period_ms = 0;
    std::uint64_t months = 0;  // of a period
    std::optional<TimeMs> overdue_since;
    TimeMs time;  // when it was read

    // A one-off file that was corrected has editions too.
    [[nodiscard]] bool has_editions() const { return is_live || count > 1; }
};

struct EditionPage {
    std::vector<Edition> editions;
    SeriesHead series;
    std::uint32_t next = 0;  // where the next page begins; 0 on the last one
};

// If the request names a `grant`, each edition says whether that licence includes it.
Result<EditionPage> load_editions(Buyer& buyer, api::ListEditions request);
Result<Edition> load_edition(Buyer& buyer, const std::string& asset, std::uint32_t number,
                             const std::string& grant = {});

// How far searches in one asset have come, so that many files cost one list.
struct EditionSearch {
    std::map<Bytes, Edition> seen;
    std::uint32_t before = UINT32_MAX;  // 0 at the end
};

// The latest edition with this fingerprint.
Result<std::optional<Edition>> find_edition_with(Buyer& buyer, const std::string& asset,
                                                 const Bytes& content, EditionSearch& search);

// Its cost does not depend on the number of editions.
Result<SeriesHead> load_series_head(Buyer& buyer, const std::string& asset);

// The latest correction of the newest edition that the licence includes. Without a grant, of the newest that is on sale.
// Nothing if the asset has no editions, or if the node is too old to know them.
Result<std::optional<Edition>> find_newest_edition(Buyer& buyer, const std::string& asset,
                                                   const std::string& grant);

}  // namespace sanquan::trade
