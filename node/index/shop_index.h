// The listings whose status is LISTED, one short row each, in memory. Thread-safe.
//
// Each question brings the rows level with the ledger by a bounded amount of work, so a node that nobody asks pays nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "ledger/base/amount.h"
#include "node/ledger_service.h"
#include "node/reports/public_listing.h"

namespace sanquan::node {

struct ShopRow {
    std::string sector;
    std::uint64_t created_ms = 0;
    std::uint64_t valid_until_ms = 0;
    reports::Publicity publicity;
    Amount price;           // of the licence, or else of its calls or of one download
    std::string currency;   // empty if all of these are free
    std::string frequency;  // a subscription's period or "irregular"; otherwise "once" or "calls"
    bool is_trial = false;
};

class ShopIndex {
  public:
    using Visitor =
        std::function<void(const std::string& asset, const std::string& listing, const ShopRow&)>;

    explicit ShopIndex(const LedgerService& ledger) : ledger_(ledger) {}

    // Visits the listings that have not expired, in the order of their assets' codes. The rows cover every block before
    // the call. kTimeout while they are read from a large state.
    Status walk(bool only_public, const Visitor& visit);

  private:
    // Each returns whether the rows are complete.
    bool follow_changes(Height head);
    bool read_listings();

    void put(const StateSnapshot& state, const Bytes& value);
    void read_again(const StateSnapshot& state, const std::string& asset);

    const LedgerService& ledger_;
    std::mutex mutex_;                                            // guards what follows
    std::map<std::string, std::map<std::string, ShopRow>> rows_;  // by asset and listing
    Height level_;                            // the rows have the changes up to this block
    std::optional<Bytes> read_to_ = Bytes();  // the last listing's key, until all have been read
};

}  // namespace sanquan::node
