// Finds the listings of an asset. The state has no such list, so the journal supplies the ids. If that is being rebuilt
// or was pruned, the index of subjects does. One object serves one request.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "node/index/candidates.h"
#include "node/ledger_service.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

class AssetListings {
  public:
    AssetListings(const LedgerService& ledger, const journal::Journal& journal,
                  SubjectIndex& subjects)
        : ledger_(ledger), journal_(journal), filed_(subjects) {}

    // Those that were created, changed or ordered lately, newest first. Fails as Journal::walk does, if nothing stands in for it.
    Result<std::vector<wire::ListingRecord>> of(const StateSnapshot& state,
                                                const std::string& code);

    [[nodiscard]] std::size_t rows_read() const { return rows_read_; }

  private:
    Status read_journal(const StateSnapshot& state, const std::string& code,
                        std::set<std::string>& ids);
    Status read_ids(const StateSnapshot& state, const std::string& code,
                    std::set<std::string>& ids);
    Status read_filed(const std::string& code, std::set<std::string>& ids);
    bool read_all_listings(const std::string& code, std::set<std::string>& ids);

    const LedgerService& ledger_;
    const journal::Journal& journal_;
    Candidates filed_;
    bool skips_journal_ = false;  // each attempt would wait for its rebuilding again
    std::size_t rows_read_ = 0;
};

}  // namespace sanquan::node
