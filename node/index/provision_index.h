// The statements by which data is provided and applied for, by party, asset and sector, in memory. Thread-safe.
//
// A statement never changes its parties or its time, so the lists only grow. Readers take its status from the state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/index/followed_keys.h"

namespace sanquan::node {

using StatementPlace = std::pair<std::uint64_t, std::string>;  // its time and id

struct StatementList {
    // kNamed is an application's addressee or a consent's party.
    enum class By : std::uint8_t { kSigner, kNamed, kSector };

    std::string_view form;
    By by = By::kSigner;
    std::string who;
    std::string asset = {};  // empty: all

    auto operator<=>(const StatementList&) const = default;
};

class ProvisionIndex {
  public:
    explicit ProvisionIndex(const LedgerService& ledger);

    // The newest `limit` statements of these lists that are older than `before`. Nothing while the index is read from a
    // large state: ask again.
    std::optional<std::vector<StatementPlace>> find(const std::vector<StatementList>& lists,
                                                    const StatementPlace& before,
                                                    std::size_t limit);

  private:
    using Places = std::set<StatementPlace, std::greater<>>;

    void put(const Bytes& value);

    std::mutex mutex_;  // guards what follows
    std::map<StatementList, Places> lists_;
    FollowedKeys keys_;
};

}  // namespace sanquan::node
