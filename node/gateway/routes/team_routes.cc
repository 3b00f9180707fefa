// Whose a key is, who works for an organisation, and what they began.
#include <algorithm>
#include <boost/json/array.hpp>

#include "contracts/core/checks.h"
#include "contracts/core/periods.h"
#include "contracts/parties/delivery_keys.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/team_keys.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/commitment_view.h"
#include "node/gateway/views/team_view.h"

namespace sanquan::node {
namespace {

Result<Answer> show_signing_key(const StateSnapshot& state, const Call& call) {
    const auto id = KeyId::parse(call.value("key_id"));
    if (!id) {
        return fail(Code::kBadRequest, "a key id has 32 hexadecimal digits");
    }
    SANQUAN_TRY_ASSIGN(
        auto key, public_key_json(*state.view, id->view(), std::max(state.time, call.received)));
    return json_answer(stamp_of(state), std::move(key));
}

Status check_team_reader(const std::string& id, const Viewer& viewer) {
    SANQUAN_TRY(check_organisation_id(id));
    if (!viewer.sees_everything && viewer.organisation != id) {
        return fail(Code::kForbidden,
                    "only the organisation and its supervisors may read its team");
    }
    return {};
}

Result<Answer> show_commitments(const LedgerService& ledger, const Call& call,
                                const Viewer& viewer) {
    const std::string& id = call.value("id");
    SANQUAN_TRY(check_team_reader(id, viewer));
    const StateSnapshot state = ledger.state();
    if (!contracts::find_organisation(*state.view, id)) {
        return fail(Code::kNotFound, "organisation " + id);
    }
    SANQUAN_TRY_ASSIGN(auto body, commitments_json(ledger, call, id));
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_team(const StateSnapshot& state, const Call& call, const Viewer& viewer) {
    const std::string& id = call.value("id");
    SANQUAN_TRY(check_team_reader(id, viewer));
    const ReadView& view = *state.view;
    const auto organisation = contracts::find_organisation(view, id);
    if (!organisation) {
        return fail(Code::kNotFound, "organisation " + id);
    }
    // An idle ledger's last block may be yesterday's.
    const TimeMs now = std::max(state.time, call.received);
    boost::json::array people;
    for (const auto& list :
         {organisation->keys(), contracts::load_key_list(view, keys::team(id)).keys(),
          contracts::delivery_keys_of(view, id).keys()}) {
        for (const Bytes& key_id : list) {
            people.emplace_back(person_json(view, key_id, now));
        }
    }
    return json_answer(
        stamp_of(state),
        {{"organisation", id},
         {"threshold", organisation->threshold()},
         {"day_ends_ms",
          std::to_string(contracts::calendar_day_end(contracts::calendar_day(now)).value)},
         {"people", std::move(people)}});
}

}  // namespace

void add_team_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetKey,
               public_read(context, [context](const Call& call, const MaybeViewer& /*viewer*/) {
                   return show_signing_key(context->ledger.state(), call);
               }));
    router.add(api::kGetTeam,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_team(context->ledger.state(), call, viewer);
               }));
    router.add(api::kGetCommitments,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return show_commitments(context->ledger, call, viewer);
               }));
}

}  // namespace sanquan::node
