// What an organisation holds, and who holds licences for an asset. Both lists walk the records right/<asset>/<holder>.
#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/host_access.h"
#include "node/gateway/access/own_candidates.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/gateway/views/market/renewal_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using ShownHolder = std::optional<json::value>;

// Each of them reads all of a holder's licences.
constexpr double kHoldingsPerToken = 10;
// BOUND: for one page, which is short if most of them are rights to operate.
constexpr std::size_t kRightsReadMax = 5'000;

Answer holders_answer(const std::string& name, Page page) {
    const double work = static_cast<double>(page.scanned) / kHoldingsPerToken;
    Answer answer = page_answer(name, std::move(page));
    answer.work = work;
    return answer;
}

ShownHolder own_holding(const StateSnapshot& state, const RouteContext& context, const Call& call,
                        const std::string& asset, const Viewer& viewer) {
    const auto block = present_block(state, context.ledger.chain(), call);
    auto shown =
        holding_json(*state.view, contracts::question_context(block), asset, viewer.organisation);
    return shown ? ShownHolder(*std::move(shown)) : ShownHolder();
}

Result<Answer> show_holding(const RouteContext& context, const Call& call, const std::string& asset,
                            const Viewer& viewer) {
    SANQUAN_TRY(read_limit(call));
    if (call.parameter("cursor")) {
        return tl::unexpected(bad_cursor());
    }
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(load_asset(state, asset));
    Page page{stamp_of(state), {}, {}, 1};
    if (ShownHolder shown = own_holding(state, context, call, asset, viewer)) {
        const auto block = present_block(state, context.ledger.chain(), call);
        add_renewal_advice(context.ledger, *state.view, contracts::question_context(block),
                           std::string(shown->at("renews").as_string()), shown->as_object());
        page.items.push_back(*std::move(shown));
    }
    return holders_answer("holdings", std::move(page));
}

Result<Answer> list_holdings(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const std::string ending = '/' + viewer.organisation;
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    const auto cursor = call.parameter("cursor");
    if (cursor &&
        (cursor->size() != kAssetCodeBytes + ending.size() || !cursor->ends_with(ending))) {
        return tl::unexpected(bad_cursor());
    }
    namespace subjects = reports::subjects;
    SANQUAN_TRY_ASSIGN(const auto level, context.indexes->subjects().open());
    const Bytes own = subjects::list(subjects::ListKind::kRights, viewer.organisation);
    Page page{stamp_of(level.state), {}, cursor.value_or("")};
    while (page.items.size() < limit && page.scanned < kRightsReadMax) {
        SANQUAN_TRY_ASSIGN(const auto rights,
                           subjects::keys_in(level.read, own, "right/" + page.next_cursor,
                                             limit - page.items.size()));
        if (rights.empty()) {
            page.next_cursor.clear();
            break;
        }
        for (const Bytes& key : rights) {
            page.next_cursor = split_key(key).id;
            ++page.scanned;
            const std::string asset = page.next_cursor.substr(0, kAssetCodeBytes);
            if (auto shown = level.state.view->get(key)
                                 ? own_holding(level.state, context, call, asset, viewer)
                                 : ShownHolder()) {
                page.items.push_back(*std::move(shown));
            }
        }
    }
    return holders_answer("holdings", std::move(page));
}

Result<Answer> list_customers(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const std::string& code = call.value("code");
    bool sees_all = false;
    {
        const StateSnapshot state = context.ledger.state();
        SANQUAN_TRY_ASSIGN(const auto asset, load_asset(state, code));
        sees_all = !viewer.only_delivers && sees_asset(state, code, asset, viewer);
    }
    const auto sellers =
        sees_all ? std::vector{std::string()} : sellers_served(context.ledger, code, viewer);
    const auto licence_of = [&](const StateSnapshot& state, const std::string& holder) {
        const auto block = present_block(state, context.ledger.chain(), call);
        // A holder's licences share their asset, listing and chain of grants.
        const ReadCache view(*state.view);
        std::optional<contracts::HeldLicence> last;
        for (const std::string& seller : sellers) {
            auto licence =
                running_licence(view, contracts::question_context(block), code, holder, seller);
            if (licence && (!last || licence->until_ms > last->until_ms)) {
                last = std::move(licence);
            }
        }
        return last;
    };
    // SECURITY: a cursor names a holder, so another seller's customers must not count as read.
    const auto is_readable = [&](const StateSnapshot& state, const std::string& holder,
                                 const Bytes&) {
        return sees_all || licence_of(state, holder).has_value();
    };
    const auto show = [&](const StateSnapshot& state, const std::string& holder,
                          const Bytes&) -> Result<ShownHolder> {
        const auto licence = licence_of(state, holder);
        if (!licence) {
            return ShownHolder();
        }
        return ShownHolder(json::object{{"holder", holder},
                                        {"until_ms", std::to_string(licence->until_ms)},
                                        {"order", licence->order},
                                        {"listing", licence->listing}});
    };
    const auto is_holder = [](const std::string& cursor) {
        return check_organisation_id(cursor).has_value();
    };
    Candidates candidates(context.indexes->subjects());
    if (!sees_all) {
        keep_own_customers(candidates, code, sellers);
    }
    SANQUAN_TRY_ASSIGN(auto page, read_page(context.ledger, call, keys::right(code, ""), is_holder,
                                            is_readable, show, &candidates));
    return holders_answer("customers", std::move(page));
}

}  // namespace

void add_holding_routes(Router& router, const RouteContextPtr& context) {
    router.add(
        api::kListHoldings,
        [one = member_read(context,
                           [context](const Call& call, const Viewer& viewer) {
                               return show_holding(*context, call, call.query.at("asset"), viewer);
                           }),
         list = member_list(router, context, [context](const Call& call, const Viewer& viewer) {
             return list_holdings(*context, call, viewer);
         })](Call call, const Reply& reply) {
            // Followers ask about one asset often, and must not queue behind long lists.
            if (call.parameter("asset")) {
                reply(one(call));
            } else {
                list(std::move(call), reply);
            }
        });
    router.add(api::kListCustomers,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_customers(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
