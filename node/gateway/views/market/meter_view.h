// A meter as the API shows it.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/base/ids.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// The record with its listing's offer and its status at `time`. The list `rounding` stays empty, because it names the owners.
// Its times are those that hold after any change of owners.
boost::json::object meter_json(const ReadView& view, const wire::MeterRecord& stored, TimeMs time);

}  // namespace sanquan::node
