// Records the stops that also apply to other assets with the same data: products made from it,
// twins (content_ties.h) and copies. clock.h extends paid licences by them. Pure.
//
// The postconditions on stops record each one once, at the asset or the content that it names. One
// asset can become exempt while the stop continues for others, for instance by passing a review of
// its own. That asset then records a "release".
#pragma once

#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

using DataStops = std::vector<wire::DataStop>;

// The past, running and foreseen stops that reach the asset. `delivered` is earlier content of it, or empty.
DataStops data_stops_reaching(const ReadView& view, const Context& context, std::string_view code,
                              ByteView delivered = {});

// The stops recorded at `subject` that have not ended.
DataStops standing_data_stops(const ReadView& view, TimeMs now, ByteView subject);

// Replaces the running stops of `subject` with `standing`. A stop that continues keeps its start
// time.
void set_data_stops(Overlay& overlay, TimeMs now, ByteView subject, DataStops standing);

// Exempts the asset from these running stops, from now on.
void release_data_stops(Overlay& overlay, TimeMs now, std::string_view code,
                        const DataStops& stops);

}  // namespace sanquan::contracts
