// The meters of paid calls, for their buyers and sellers.
#include <algorithm>
#include <boost/json/object.hpp>

#include "contracts/core/records.h"
#include "ledger/model/meter_keys.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/meter_view.h"

namespace sanquan::node {
namespace {

// An idle ledger's newest block is old, and a meter must end on time all the same.
TimeMs meter_time(const StateSnapshot& state, const Call& call) {
    return std::max(state.time, call.received);
}

bool is_meter_id(const std::string& text) {
    return text.starts_with(keys::kMeterPrefix) && given_id('T')(text.substr(1));
}

// SECURITY: a server learns nothing about its organisation's purchases.
bool may_read_meter(const StateSnapshot& state, const wire::MeterRecord& meter,
                    const Viewer& viewer) {
    return viewer.only_delivers ? meter.seller() == viewer.organisation
                                : may_read(state, keys::meter(meter.id()), viewer).has_value();
}

Result<Answer> list_meters(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const auto asset = call.parameter("asset");
    const auto order = call.parameter("order");
    const auto is_readable = [&](const StateSnapshot& state, const std::string& id, const Bytes&) {
        const auto meter = contracts::peek<wire::MeterRecord>(*state.view, keys::meter(id));
        return meter && (!viewer.only_delivers || meter->seller() == viewer.organisation);
    };
    const auto show = [&](const StateSnapshot& state, const std::string& id,
                          const Bytes&) -> Result<std::optional<boost::json::value>> {
        const auto meter = contracts::load<wire::MeterRecord>(*state.view, keys::meter(id));
        if (!meter || (asset && meter->asset() != *asset) || (order && meter->order() != *order)) {
            return std::optional<boost::json::value>();
        }
        return std::optional<boost::json::value>(
            meter_json(*state.view, *meter, meter_time(state, call)));
    };
    SANQUAN_TRY_ASSIGN(auto page,
                       read_page(context.ledger, call, keys::meter_of(viewer.organisation, ""),
                                 is_meter_id, is_readable, show));
    return page_answer("meters", std::move(page));
}

Result<Answer> show_meter(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const auto meter =
        contracts::load<wire::MeterRecord>(*state.view, keys::meter(call.value("id")));
    if (!meter || !may_read_meter(state, *meter, viewer)) {
        return fail(Code::kNotFound, "no meter with this id is visible to you");
    }
    boost::json::object body;
    body["meter"] = meter_json(*state.view, *meter, meter_time(state, call));
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace

void add_meter_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListMeters,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_meters(*context, call, viewer);
               }));
    router.add(api::kGetMeter,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_meter(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
