// The stops that follow the data into products, twins and copies. Pure.
//
// A stop is recorded once, at the asset or the content that it names (doors/stop/clock_guard.cc). An asset that gets free
// of a stop which goes on elsewhere, for instance by a review of its own, records that release.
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

// From now on, exactly these stops stand at `subject`. One that is running already keeps its beginning.
void set_data_stops(Overlay& overlay, TimeMs now, ByteView subject, DataStops standing);

// From now on, these running stops spare the asset.
void release_data_stops(Overlay& overlay, TimeMs now, std::string_view code,
                        const DataStops& stops);

}  // namespace sanquan::contracts
