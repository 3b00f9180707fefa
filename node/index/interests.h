// The assets whose rows may concern a party although they do not name it: its own, their products, and those that pay it.
//
// The history index keeps them for good, so they may be too many but never too few. They grant no right to read.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/index/index_store.h"
#include "node/ledger_service.h"
#include "node/reports/journal/row.h"

namespace sanquan::node {

// Takes the three parts of a key (index_keys.h).
using InterestVisitor =
    std::function<void(char list, std::string_view name, std::string_view asset)>;
// The interests that a row may have begun. `state` is that of the row, or a later one.
void each_interest(const ReadView& state, const journal::Row& row, const InterestVisitor& visit);

// Notes that the index has skipped blocks, whose interests must be recovered from the state.
void begin_recovering_interests(KvBatch& batch);
// Recovers a bounded number of them, and returns whether more remain. Only the store's writer may call it. kIo.
Result<bool> recover_interests(const LedgerService& ledger, IndexStore& store);

// None: the party has very many, or they are still being recovered, so any row may concern it.
using Interests = std::optional<std::set<std::string>>;
// Whether the party owns the asset today, or is its officer.
using IsOwnAsset = std::function<bool(const std::string& asset)>;
// For the `sectors` that the party oversees, it adds the products that other sectors have made of their assets. Any thread. kIo.
Result<Interests> load_interests(const IndexStore& store, const std::string& party,
                                 const IsOwnAsset& is_own,
                                 const std::set<std::string>& sectors = {});

}  // namespace sanquan::node
