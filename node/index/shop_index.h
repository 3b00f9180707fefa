// The listings whose status is LISTED, and the datasets that are open or on application, one short row each, in memory. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/model/provision.h"
#include "node/index/followed_keys.h"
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
    std::optional<ProvisionWay> way = {};  // none for a listing
};

class ShopIndex {
  public:
    using Visitor =
        std::function<void(const std::string& asset, const std::string& listing, const ShopRow&)>;

    explicit ShopIndex(const LedgerService& ledger);

    // Visits the listings that have not expired, in the order of their assets' codes. The rows cover every block before
    // the call. kTimeout while they are read from a large state.
    // With `with_datasets`, the provided datasets follow, with their codes in place of a listing's id.
    // With `among`, which is sorted, it looks only at those assets.
    Status walk(bool only_public, const Visitor& visit, bool with_datasets = false,
                const std::optional<std::vector<std::string>>& among = {});

  private:
    void read(const StateSnapshot& state, const Bytes& key, const Bytes& value);
    void put_dataset(const StateSnapshot& state, const std::string& asset);
    void put(const StateSnapshot& state, const Bytes& value);
    void read_again(const StateSnapshot& state, const std::string& asset);

    const LedgerService& ledger_;
    std::mutex mutex_;                                            // guards what follows
    std::map<std::string, std::map<std::string, ShopRow>> rows_;  // by asset and listing
    std::map<std::string, ShopRow> datasets_;
    FollowedKeys keys_;
};

}  // namespace sanquan::node
