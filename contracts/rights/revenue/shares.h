// The arithmetic of a split in basis points. split.h says what it must achieve. Pure.
//
// Example: the owners together have 9,000 basis points of a price, and own 66.67% and 33.33% of the
// asset. spread_among_owners rounds the smaller owner's 2,999.7 up to 3,000, which leaves 6,000 for
// the larger one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/money/portions.h"
#include "ledger/codec/split.pb.h"

namespace sanquan::contracts {

using Shares = google::protobuf::RepeatedPtrField<wire::SplitShare>;

// Whether the share is a tax or a fee.
inline bool is_fee(const wire::SplitShare& share) { return share.part() < wire::OPERATOR; }

// What `payee` gets in all parts, and what it gets as an owner.
std::uint64_t points_of(const Shares& shares, const std::string& payee);
std::uint64_t owner_points(const Shares& shares, const std::string& payee);

void add_points(Shares& shares, wire::SplitPart part, const std::string& payee,
                std::uint64_t points);

// Moves up to `points` from `giver` to `owner`, and returns how many it moved.
std::uint64_t move_points(Shares& shares, const std::string& giver, const std::string& owner,
                          std::uint64_t points);

// Replaces the share of the owners together by one for each. The largest of them then bears the rounding.
void spread_among_owners(wire::Split& split);

// The shares, ready for divide_price.
std::vector<Portion> portions_in(const Shares& shares, const std::string& seller);

}  // namespace sanquan::contracts
