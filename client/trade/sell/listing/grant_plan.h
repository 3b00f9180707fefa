// The operating right that a sale rests on, and how long it and the listing should last. Pure.
//
// Every licence must end within that right. A renewal ends up to two terms after its order, so a new right leaves room for both.
#pragma once

#include <cstdint>

#include "client/trade/sell/sale.h"

namespace sanquan::trade {

constexpr std::uint64_t kSaleDayMs = 86'400'000;
constexpr std::uint64_t kOfferMs = 365 * kSaleDayMs;
// A licence begins when its order is settled, and must end within the seller's grant.
constexpr std::uint64_t kSettlingMs = 60 * kSaleDayMs;
// --extend changes nothing for a smaller gain, so that a repeated run does not list anew.
constexpr std::uint64_t kLeastExtensionMs = 30 * kSaleDayMs;

// Whether this run states --extend or --until, either of which may need a longer right.
bool asks_for_later_end(const Sale& sale);

// Whether the seller's right is too short for that, and the party can give a longer one.
bool needs_longer_grant(const Sale& sale);

// The end of the right that the next listing will rest on.
std::uint64_t planned_grant_end_ms(const Sale& sale);

wire::GrantRight planned_grant(const SellingParty& party, const Sale& sale);

// Whether the listing ends soon, or the right no longer leaves room for a renewal.
bool is_running_out(const Sale& sale);

}  // namespace sanquan::trade
