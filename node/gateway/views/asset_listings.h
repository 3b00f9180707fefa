// Finds the listings of an asset. The state has no such list, so the journal supplies the ids. One object serves one request.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "node/ledger_service.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

class AssetListings {
  public:
    AssetListings(const LedgerService& ledger, const journal::Journal& journal)
        : ledger_(ledger), journal_(journal) {}

    // Those that were created, changed or ordered lately, newest first. Fails as Journal::walk does.
    Result<std::vector<wire::ListingRecord>> of(const StateSnapshot& state,
                                                const std::string& code);

    [[nodiscard]] std::size_t rows_read() const { return rows_read_; }

  private:
    Status read_journal(const StateSnapshot& state, const std::string& code,
                        std::set<std::string>& ids);
    bool read_all_listings(const std::string& code, std::set<std::string>& ids);

    const LedgerService& ledger_;
    const journal::Journal& journal_;
    std::size_t rows_read_ = 0;
};

}  // namespace sanquan::node
