// Holds back the sales that would pass one of the seller's quotas, because every refusal stays in the journal.
//
// A dry run on the node finds them, so the rules about roles and expired places are not repeated here.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

// Nothing unless a quota refused the step.
std::optional<SaleConflict> quota_conflict(Code refusal, std::string_view step);
bool waits_for_quota(const Sale& sale);

// If a quota refused the first turn, stops its sale and the later ones that need the same quota, and returns true.
bool hold_back_turns(Code refusal, std::span<const SaleTurn> turns);

// Tries the next moves of all sales together, as far as one transaction holds them. It sends nothing.
Status foresee_quotas(const Session& session, const SellingParty& party, Ledger& ledger,
                      std::vector<Sale>& sales);

// A dry run has no cosigners, and a registration takes the sender's place whoever the owners are.
void make_sole_owner(const SellingParty& party, wire::RegisterAsset& registration);

}  // namespace sanquan::trade
