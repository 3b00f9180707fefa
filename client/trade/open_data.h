// What a provider tells and is told about its datasets: their public address, and their downloads. Blocks.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "client/support/session.h"
#include "client/trade/ledger.h"
#include "client/trade/seller_link.h"

namespace sanquan::trade {

// The lasting address of the newest edition: at the portal that the ledger or the profile names, or else at the service.
// It is empty until the dataset is open.
Result<std::string> load_open_address(const Session& session, Ledger& ledger,
                                      const std::string& asset);

struct ReportedDownloads {
    std::uint64_t total = 0;
    TimeMs last = {};
    std::map<std::string, std::uint64_t> by_holder = {};  // the rest were of the open file
};

// By asset, as the member's service or host has counted them. kNoService, and the codes of SellerLink.
Result<std::map<std::string, ReportedDownloads>> load_reported_downloads(Ledger& ledger,
                                                                         SellerLink& link);

}  // namespace sanquan::trade
