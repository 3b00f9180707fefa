#include "node/gateway/views/market/meter_view.h"

#include <boost/json/array.hpp>

#include "contracts/market/meters/meter_split.h"
#include "contracts/money/meter_records.h"
#include "ledger/codec/json_format.h"

namespace sanquan::node {

boost::json::object meter_json(const ReadView& view, const wire::MeterRecord& stored, TimeMs time) {
    const wire::MeterRecord meter = contracts::with_owners_change(view, stored);
    boost::json::object shown = to_json(meter);
    shown["rounding"] = boost::json::array();
    if (meter.status() == wire::METER_CLOSED) {
        shown["effective_status"] = "CLOSED";
    } else {
        shown["effective_status"] = contracts::has_ended(meter, time) ? "ENDED" : "OPEN";
    }
    shown["offer"] = to_json(*contracts::find_call_offer(view, meter.listing()));
    return shown;
}

}  // namespace sanquan::node
