// What a seller's server has to deliver. It holds only a delivery key, and so cannot read its organisation's listings.
#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "contracts/access.h"
#include "contracts/core/records.h"
#include "contracts/market/holding.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions.h"
#include "contracts/rights/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/effective_status.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/present_time.h"
#include "node/gateway/views/series_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

bool offers_file(const StateSnapshot& state, const contracts::BlockContext& block,
                 const wire::ListingRecord& listing, EffectiveStatus& effective) {
    if (listing.status() != wire::LISTED || contracts::find_call_offer(*state.view, listing.id())) {
        return false;
    }
    json::object standing;
    effective.add(state, listing, standing);
    return standing.at("effective_status") == json::value("LISTED") &&
           contracts::decide_listed_file(*state.view, block, listing.terms()) == Code::kOk;
}

// What a new order would be delivered.
void add_offered_content(const ReadView& view, const contracts::Context& now,
                         const wire::ListingRecord& listing, json::object& shown) {
    const std::string& code = listing.terms().asset();
    const wire::PlaceOrder order;
    std::uint32_t number = contracts::place_in_holding(view, now, listing, order).edition();
    Bytes content;
    if (const auto edition = contracts::find_edition(view, code, number)) {
        content = edition->content();
    } else if (contracts::series_of(view, code)->editions() == 0 ||
               !contracts::is_live_data(view, code) || contracts::newest_on_sale(view, code) != 0) {
        content = contracts::peek_asset(view, code)->content();
        number = contracts::edition_with(view, code, content);
    }
    shown["content"] = to_hex(content);
    shown["edition"] = number;
}

json::object served_asset_json(const StateSnapshot& state, const contracts::BlockContext& block,
                               const wire::ListingRecord& listing, EffectiveStatus& effective) {
    const std::string& code = listing.terms().asset();
    const auto grants = contracts::peek<wire::GrantIndexRecord>(*state.view, keys::grants(code));
    json::object shown{
        {"asset", code},
        {"listing", listing.id()},
        {"listed", offers_file(state, block, listing, effective)},
        {"sold", grants && (grants->usage_until_ms() != 0 || grants->sold_until_ms() != 0 ||
                            grants->open_deliveries() != 0)}};
    add_offered_content(*state.view, contracts::question_context(block), listing, shown);
    add_undeliverable(*state.view, code, listing.seller(), shown);
    return shown;
}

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
        wire::ReferenceRecord reference;
        const auto listing = reference.ParseFromString(value)
                                 ? contracts::peek<wire::ListingRecord>(
                                       *state.view, keys::listing(reference.subject()))
                                 : nullptr;
        if (!listing || (asset && listing->terms().asset() != *asset)) {
            return std::optional<json::value>();
        }
        return std::optional<json::value>(
            served_asset_json(state, present_block(state, chain, call), *listing, effective));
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
    router.add({"GET",
                "/v1/services/{organisation}/assets",
                {"asset", "cursor", "limit"},
                member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                    return list_served(*context, call, viewer);
                })});
}

}  // namespace sanquan::node
