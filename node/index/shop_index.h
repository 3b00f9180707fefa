// The listings whose status is LISTED, and the datasets that are open or on application, one short row each, in memory. Thread-safe.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/index/followed_keys.h"
#include "node/index/follower.h"
#include "node/index/sorted_offers.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class ShopIndex final : public Follower::Index {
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
    // The offers of a walk with datasets, sorted. They may be used only during `use`.
    Status with_sorted(bool only_public, const std::function<void(const SortedOffers&)>& use);
    // A search without words among the assets of those listings.
    Result<SearchResult> find_assets(bool only_public, const SearchQuestion& question);

    // Follows the ledger for an hour after each question, so that the next one need not read the trades in between.
    Follower::Clock::duration take_turn() override;

  private:
    using Rows = std::map<std::string, ShopRow>;

    Status catch_up();
    SortedOffers& sorted(bool only_public);
    void insert(Rows& rows, const std::string& id, ShopRow row);
    void erase(Rows& rows, const std::string& id);
    void read(const StateSnapshot& state, const Bytes& key, const Bytes& value);
    void put_dataset(const StateSnapshot& state, const std::string& asset);
    void put(const StateSnapshot& state, const Bytes& value);
    void read_again(const StateSnapshot& state, const std::string& asset);

    const LedgerService& ledger_;
    std::mutex mutex_;                  // guards what follows
    std::map<std::string, Rows> rows_;  // by asset and listing
    Rows datasets_;
    std::map<bool, SortedOffers> sorted_;  // by `only_public`, from the first question on
    bool has_form_ = false;                // when they were sorted
    FacetNumbers facets_;
    std::optional<Follower::Clock::time_point> last_asked_;
    FollowedKeys keys_;
};

}  // namespace sanquan::node
