// Finds the assets, listings, orders or tenders that have a title, among the records that the caller may read.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Anybody may reuse a title, so a command says which records it prefers. The others count only if it finds none.
enum class Titled : std::uint8_t {
    kAsset,
    kOwnAsset,
    kHeldAsset,  // the caller has a licence for it
    kOnApplication,
    kListing,
    kOwnListing,
    kApprovedListing,
    kCase,  // a listing that waits for the caller's exchange, or otherwise an asset
    kOrder,
    kTender,
};

struct TitleMatch {
    std::string id;
    std::string line;  // the id, the title, and what tells it from its namesakes; safe to print
};

struct TitleMatches {
    std::vector<TitleMatch> equal;    // the whole title, in either language and any case
    std::vector<TitleMatch> similar;  // only for advice
};

// Asks as the organisation `as`, if any. kBadRequest if the words are too common to read all their hits.
Result<TitleMatches> load_title_matches(Context& context, const std::string& as, Titled kind,
                                        const std::string& title);

}  // namespace sanquan::cli
