// Who must delete what after a withdrawal of consent, and who has confirmed it. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/codec/state_policy.pb.h"
#include "node/reports/source.h"

namespace sanquan::reports {

// The latest withdrawal that reaches any content that the asset has had, also through a source or a twin.
std::optional<wire::StatementRecord> latest_withdrawal(const ReadView& view,
                                                       const contracts::Context& now,
                                                       const std::string& code);

// The contents that such withdrawals bar. One is final once the owners have certified the deletion, or no appeal is left.
std::set<Bytes> withdrawn_contents(const ReadView& view, const contracts::Context& now,
                                   const std::string& code, bool only_final);

// SECURITY: its holder reads this, so it does not name the withdrawal, whose signer may be the person.
struct OwedDeletion {
    std::string asset;
    std::string holder;
    Bytes basis;  // the key of a grant or an order that gave it the data
    std::uint64_t due_ms = 0;
    std::uint64_t confirmed_ms = 0;
};

using HolderFilter = std::function<bool(const std::string& asset, const std::string& holder)>;

// One for each asset and holder. A copy outlasts its licence, so ended licences and refunded deliveries count too.
// It walks all grants and orders. Empty if the ledger lacks the form that confirms a deletion.
Result<std::vector<OwedDeletion>> owed_deletions(const Source& source,
                                                 const HolderFilter& is_wanted);

}  // namespace sanquan::reports
