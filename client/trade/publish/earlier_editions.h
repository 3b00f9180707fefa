// What `publish` must know of a series' earlier editions, so that a job which runs twice doubles no row. Main thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/trade/edition_rows.h"
#include "client/trade/ledger.h"

namespace sanquan::trade {

// BOUND: most runs read only the newest editions. The ledger itself recognises the repeat of an older one with its date.
inline constexpr std::size_t kRecentEditionsMax = 100;

// Newest first.
using EarlierEditions = std::vector<api::Edition>;

struct StatedRows {
    TableParts parts;  // with what they inherit
    EditionRows usual = EditionRows::kUnstated;
    std::string first_content;  // of edition 1 as corrected, in hexadecimal
};

Result<StatedRows> load_stated_rows(Ledger& ledger, const std::string& asset,
                                    const EarlierEditions& recent);

// Adds all older editions, unless none of them can have this date.
Status load_editions_back_to(Ledger& ledger, const std::string& asset, const api::Series& series,
                             const std::string& date, EarlierEditions& recent);

// The newest edition of this date that has no correction. A correction may have given its original another date.
std::optional<api::Edition> find_edition_dated(const EarlierEditions& editions,
                                               const std::string& date);

}  // namespace sanquan::trade
