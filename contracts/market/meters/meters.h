// What the three operations on a meter share: its record, its escrow and the uses that it sets aside. Pure.
//
// Example: 1,000 calls cost 25 fen, so a meter for 2,000 calls holds a deposit of 50. The seller
// claims 100 calls, whose 2.5 fen are rounded up to 3. Closing the meter then returns 47 to the
// buyer.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/market/market_rules.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::contracts {

inline constexpr ByteView kMeterReference = "meter";

enum class MeterParty : std::uint8_t { kBuyer, kSeller };

// The meter, if it is open and the sender is that party to it: kMeterUnknown, kMeterClosed.
Found<wire::MeterRecord> find_open_meter(const ReadView& view, const Context& context,
                                         const std::string& id, MeterParty party);

// The part of the deposit that no claim has taken.
Amount rest_of_deposit(const wire::MeterRecord& meter);

// Ends the calls at `end` unless they end earlier. The time for claims keeps its length.
void end_meter_by(wire::MeterRecord& meter, TimeMs end);

// Writes the record, and keeps its escrow and its entries in the parties' lists in step with it.
void store_meter(Overlay& overlay, const wire::MeterRecord& meter);

// A counted licence counts all calls of a meter from its opening, so that nothing else can spend them.
bool reserves_uses(const ReadView& view, const wire::MeterRecord& meter);

// Closes the meter, and gives the buyer the rest of the deposit and of the uses.
void release_meter(Overlay& overlay, wire::MeterRecord meter, TimeMs time);

}  // namespace sanquan::contracts
