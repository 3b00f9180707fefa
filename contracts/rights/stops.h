// Paid time stands still while a freeze, a suspension or an objection stops the use.
//
// The ledger records when each asset and organisation was stopped, and works out a licence's end from that. A stop
// therefore costs one write, however many licences it concerns. Pure.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::wire {
class Operation;
}  // namespace sanquan::wire

namespace sanquan::contracts {

// The end of a stop that lasts until somebody decides, and of the licences that wait for it.
inline constexpr std::uint64_t kUntilDecided = UINT64_MAX;

// Whether an office or an objection keeps buyers from using the asset now.
bool is_use_stopped(const ReadView& view, const Context& context, std::string_view code);

// Records the stops that an accepted operation began, prolonged or ended. It never refuses.
Verdict note_stops(const wire::Operation& operation, const Context& context, Overlay& overlay);

// When the grant's term ends, in milliseconds. A licence that an order paid for gains the time for which it was stopped.
std::uint64_t paid_until(const ReadView& view, const Context& context,
                         const wire::GrantRecord& grant);

// The index's sold_until_ms, plus the time for which the asset was stopped.
std::uint64_t sold_until(const ReadView& view, std::string_view code,
                         const wire::GrantIndexRecord& index);

// Binds the owners for the time that a new licence gained while its settlement waited.
void note_settlement(Overlay& overlay, const Context& context, std::string_view grant);

}  // namespace sanquan::contracts
