// What a seller's server has to deliver. It holds only a delivery key, and so cannot read its organisation's listings.
#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <utility>

#include "contracts/gate/hosting.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/assets/served_view.h"
#include "node/gateway/views/listing.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

Result<Answer> list_served(const RouteContext& context, const Call& call, const Viewer& viewer) {
    if (call.value("organisation") != viewer.organisation) {
        return fail(Code::kForbidden,
                    "only an organisation and its servers may read what it delivers");
    }
    const auto asset = call.parameter("asset");
    const Chain& chain = context.ledger.chain();
    EffectiveStatus effective(chain, std::nullopt);
    const auto show = [&](const StateSnapshot& state, const std::string&,
                          const Bytes& value) -> Result<std::optional<json::value>> {
        const auto listing = referenced_listing(*state.view, value);
        if (!listing || (asset && listing->terms().asset() != *asset)) {
            return std::optional<json::value>();
        }
        const auto block = present_block(state, chain, call);
        const std::string& code = listing->terms().asset();
        json::object shown =
            served_asset_json(state, block, viewer.organisation, code, {&listing, 1}, effective);
        if (const std::string host = contracts::host_of(
                *state.view, contracts::question_context(block), viewer.organisation, code);
            !host.empty()) {
            shown["host"] = host;
        }
        return std::optional<json::value>(std::move(shown));
    };
    const auto is_reference = [](const std::string& cursor) {
        return !cursor.empty() && cursor.size() <= limits::kStateKeyBytesMax;
    };
    SANQUAN_TRY_ASSIGN(Page page, read_page(context.ledger, call,
                                            keys::reference(viewer.organisation, "listing", ""),
                                            is_reference, is_public_record, show));
    const RulesVersion rules = present_block(context.ledger.state(), chain, call).rules;
    Answer answer = page_answer("assets", std::move(page), {{"rules", rules}});
    answer.work += effective.work();
    return answer;
}

}  // namespace

void add_served_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListServedAssets,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_served(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
