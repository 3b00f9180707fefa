// Organisations, balances, supply and rights.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <set>

#include "contracts/core/records.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/revocations.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/base/amount.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/stop_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/own_grants.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/grant_terms.h"
#include "node/gateway/views/assets/use_view.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/team_view.h"
#include "node/reports/deals/licence_bar.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kRolesShownMax = 2'000;
constexpr std::size_t kCurrenciesMax = 1'000;
constexpr double kGrantsScannedPerToken = 500;

std::string decimal(const Bytes& amount) {
    const auto value = Amount::decode(amount);
    return value ? value->to_string() : "0";
}

Result<json::array> keys_json(const StateSnapshot& state, const wire::OrganisationRecord& record) {
    json::array list;
    for (const auto& id : record.keys()) {
        const auto bytes = state.view->get(keys::key(id));
        if (!bytes) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto key,
                           decode<wire::KeyRecord>(*bytes, limits::kStateValueBytesMax));
        json::object entry = to_json(key);
        entry["key_id"] = to_hex(id);
        list.push_back(std::move(entry));
    }
    return list;
}

Result<Answer> show_organisation(const RouteContext& context, const Call& call,
                                 const MaybeViewer& /*viewer*/) {
    const std::string& id = call.value("id");
    SANQUAN_TRY(check_organisation_id(id));
    const std::string prefix = "role/" + id + "/";
    const auto [state, role_records] = read_range(context.ledger, prefix, "", kRolesShownMax);
    const auto bytes = state.view->get(keys::organisation(id));
    if (!bytes) {
        return fail(Code::kNotFound, "organisation " + id);
    }
    SANQUAN_TRY_ASSIGN(const auto record,
                       decode<wire::OrganisationRecord>(*bytes, limits::kStateValueBytesMax));
    json::array roles;
    for (const auto& [key, value] : role_records) {
        SANQUAN_TRY_ASSIGN(const auto role,
                           decode<wire::RoleRecord>(value, limits::kStateValueBytesMax));
        json::object entry = to_json(role);
        entry["role"] = key.substr(prefix.size());
        roles.push_back(std::move(entry));
    }
    SANQUAN_TRY_ASSIGN(auto key_list, keys_json(state, record));
    json::object body;
    body["id"] = id;
    body["organisation"] = to_json(record);
    body["roles"] = std::move(roles);
    body["keys"] = std::move(key_list);
    add_team_keys(*state.view, id, body);
    if (const auto stakes = contracts::load<wire::StakesRecord>(*state.view, keys::stakes(id))) {
        body["shareholders"] = to_json(*stakes).at("owners");
    }
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_balances(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const std::string& id = call.value("organisation");
    SANQUAN_TRY(check_organisation_id(id));
    const std::string prefix = "balance/" + id + "/";
    const auto [state, records] = read_range(context.ledger, prefix, "", kCurrenciesMax);
    if (!viewer.sees_everything && viewer.organisation != id &&
        !has_role(state, viewer.organisation, wire::SETTLEMENT_BANK)) {
        return fail(Code::kForbidden,
                    "only the account holder, banks and auditors may read a balance");
    }
    json::object balances;
    for (const auto& [key, value] : records) {
        SANQUAN_TRY_ASSIGN(const auto record,
                           decode<wire::BalanceRecord>(value, limits::kStateValueBytesMax));
        balances[key.substr(prefix.size())] = decimal(record.amount());
    }
    json::object body;
    body["organisation"] = id;
    body["balances"] = std::move(balances);
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_supply(const RouteContext& context, const Call& /*call*/,
                           const MaybeViewer& /*viewer*/) {
    const std::string prefix = "supply/";
    const auto [state, records] = read_range(context.ledger, prefix, "", kCurrenciesMax);
    json::object supply;
    for (const auto& [key, value] : records) {
        SANQUAN_TRY_ASSIGN(const auto record,
                           decode<wire::SupplyRecord>(value, limits::kStateValueBytesMax));
        supply[key.substr(prefix.size())] = {{"issued", decimal(record.issued())},
                                             {"redeemed", decimal(record.redeemed())}};
    }
    json::object body;
    body["supply"] = std::move(supply);
    return json_answer(stamp_of(state), std::move(body));
}

json::object grant_json(const contracts::HeldGrant& grant) {
    json::object object{{"id", grant.id}, {"grant", to_json(grant.record)}};
    object["state"] = text(grant.state);
    if (grant.until_ms != grant.record.valid_until_ms() &&
        grant.until_ms != contracts::kUntilDecided) {
        object["effective_until_ms"] = std::to_string(grant.until_ms);
    }
    add_gained_time(grant, object);
    json::array parents;
    for (const auto& parent : grant.rests_on) {
        parents.push_back(json::string(parent));
    }
    object["rests_on"] = std::move(parents);
    return object;
}

json::array owners_json(const std::vector<contracts::OwnerRights>& owners) {
    json::array list;
    for (const auto& owner : owners) {
        json::array actions;
        for (const wire::Action action : owner.actions) {
            actions.push_back(json::string(wire::Action_Name(action)));
        }
        list.push_back(json::object{{"organisation", owner.organisation},
                                    {"basis_points", owner.basis_points},
                                    {"actions", std::move(actions)}});
    }
    return list;
}

// The cursor of the list of grants: the number of a page of the asset's grant index.
Result<std::optional<std::uint32_t>> read_page_number(const Call& call) {
    const auto text = call.parameter("cursor");
    if (!text) {
        return std::optional<std::uint32_t>();
    }
    const auto page = parse_whole<std::uint32_t>(*text);
    if (!page) {
        return tl::unexpected(bad_cursor());
    }
    return page;
}

// Notes which records an answer rests on, so that each of them can be proven.
class NotingView final : public ReadView {
  public:
    explicit NotingView(const ReadView& below) : below_(below) {}
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        note(key);
        return below_.get(key);
    }
    void note(ByteView key) const { keys_.emplace(key); }
    [[nodiscard]] const ReadView& unnoted() const { return below_; }
    [[nodiscard]] const std::set<Bytes>& keys() const { return keys_; }

  private:
    const ReadView& below_;
    mutable std::set<Bytes> keys_;
};

struct RightsQuestion {
    const Call& call;
    const StateSnapshot& now;
    const Viewer& viewer;
    bool sees_all;
    std::string asset;
    std::string holder;  // empty: everybody's grants
    SubjectIndex& subjects;
};

json::object shown_grant(const RightsQuestion& question, const NotingView& view,
                         const contracts::BlockContext& block, const contracts::HeldGrant& grant) {
    json::object shown = grant_json(grant);
    add_revenue_terms(question.now, grant.id, question.viewer, shown);
    if (shown.contains("owners_basis_points")) {
        view.note(keys::revenue(grant.id));
    }
    if (shown.contains("call_price_min")) {
        view.note(keys::promise(grant.id));
    }
    if (block.has(contracts::Change::kUnpaidLicencesRevocable)) {
        shown["paid"] = contracts::is_paid(view.unnoted(), contracts::question_context(block),
                                           grant.id, grant.record);
    }
    if (const Code bar =
            reports::licence_bar(view.unnoted(), contracts::question_context(block), grant.id);
        bar != grant.state) {
        shown["blocked_by"] = text(bar);
    }
    const Bytes key = keys::grant(grant.id);
    if (grant.state == Code::kGrantRevoked &&
        contracts::open_revocation(*question.now.view, question.now.time, key)) {
        shown["revocation"] = keys::revocation(key);
    }
    return shown;
}

// As answer_rights, for a caller who sees only the grants that name it both now and in the state of `view`.
Result<std::size_t> answer_own_rights(const RightsQuestion& question, const NotingView& view,
                                      const contracts::BlockContext& block, json::object& body) {
    const std::string& reader = question.viewer.organisation;
    SANQUAN_TRY_ASSIGN(const OwnGrants own, find_own_grants(*question.now.view, question.subjects,
                                                            question.call, question.asset, reader));
    if (question.holder.empty()) {
        const auto rights = contracts::rights_on_asset(view, block, question.asset, std::nullopt);
        if (!rights) {
            return fail(Code::kNotFound, "no asset " + question.asset + " at that height");
        }
        body["state"] = text(rights->state);
        if (!question.call.parameter("cursor")) {
            body["owners"] = owners_json(rights->owners);
        }
        body["proof_key"] = keys::asset(question.asset);
    } else {
        const Bytes key = contracts::holder_proof_key(question.asset, reader);
        view.note(key);
        body["holder"] = reader;
        body["proof_key"] = key;
    }
    json::array grants;
    for (const std::string& id : own.ids) {
        const auto then = contracts::load<wire::GrantRecord>(view.unnoted(), keys::grant(id));
        if (then && names(*then, reader)) {
            grants.push_back(
                shown_grant(question, view, block, contracts::describe_grant(view, block, id)));
        }
    }
    if (!own.next_cursor.empty()) {
        body["next_cursor"] = own.next_cursor;
    }
    body["grants"] = std::move(grants);
    return own.ids.size();
}

// Fills `body` with the asset's or the holder's grants, in the state of `view` and `block`.
// Returns how many grants a search by holder has read.
Result<std::size_t> answer_rights(const RightsQuestion& question, const NotingView& view,
                                  const contracts::BlockContext& block, json::object& body) {
    if (!question.sees_all) {
        return answer_own_rights(question, view, block, body);
    }
    json::array grants;
    const auto add = [&](const contracts::HeldGrant& grant) {
        grants.push_back(shown_grant(question, view, block, grant));
    };
    std::size_t scanned = 0;
    SANQUAN_TRY_ASSIGN(const auto page, read_page_number(question.call));
    if (!question.holder.empty()) {
        // SECURITY: the search reads other holders' grants, whose keys must stay out of the answer.
        const auto held =
            contracts::grants_of_holder(view.unnoted(), question.asset, question.holder, page);
        if (!held) {
            return tl::unexpected(bad_cursor());
        }
        scanned = held->scanned;
        body["holder"] = question.holder;
        for (const std::string& id : held->grants) {
            add(contracts::describe_grant(view, block, id));
        }
        const Bytes key = contracts::holder_proof_key(question.asset, question.holder);
        view.note(key);
        body["proof_key"] = key;
        if (held->next_page) {
            body["next_cursor"] = std::to_string(*held->next_page);
        }
    } else {
        const auto rights = contracts::rights_on_asset(view, block, question.asset, page);
        if (!rights) {
            return fail(Code::kNotFound,
                        page ? "no such page" : "no asset " + question.asset + " at that height");
        }
        for (const auto& grant : rights->grants) {
            add(grant);
        }
        body["state"] = text(rights->state);
        if (!page) {
            body["owners"] = owners_json(rights->owners);
        }
        body["proof_key"] = keys::asset(question.asset);
        if (rights->next_page) {
            body["next_cursor"] = std::to_string(*rights->next_page);
        }
    }
    body["grants"] = std::move(grants);
    return scanned;
}

// The state that ?at= asks about, or `now`.
Result<PastState> read_state(const RouteContext& context, const Call& call,
                             const StateSnapshot& now) {
    const auto at = call.parameter("at");
    if (!at) {
        return PastState{now, [] { return Status(); }};
    }
    SANQUAN_TRY_ASSIGN(const Height height, parse_height(*at));
    return context.ledger.state_at(height);
}

// A licence may end between two blocks, so ?time_ms= can move the moment on, as far as the present.
Result<TimeMs> read_judged_time(const RightsQuestion& question, const StateSnapshot& state) {
    const auto asked = parse_whole<std::uint64_t>(question.call.parameter("time_ms").value_or("0"));
    if (!asked) {
        return fail(Code::kBadRequest, "time_ms: write milliseconds since 1970");
    }
    return std::max(state.time,
                    std::min(TimeMs{*asked}, present_time(question.now, question.call)));
}

// Adds `use` for the grants in `body`, if ?edition= asks for it. Returns how many it has judged.
Result<std::size_t> add_use(const RightsQuestion& question, const ReadView& view,
                            const contracts::BlockContext& block, json::object& body) {
    const auto asked = question.call.parameter("edition");
    if (!asked) {
        return 0;
    }
    const auto edition = parse_whole<std::uint32_t>(*asked);
    if (!edition || !check_organisation_id(question.holder)) {
        return fail(Code::kBadRequest, "edition: write a number, and give a holder's id with it");
    }
    UseQuestion use{question.asset, question.holder, *edition, {}};
    if (const auto content = question.call.parameter("content")) {
        SANQUAN_TRY_ASSIGN(use.content, parse_content(*content));
    }
    for (const json::value& grant : body.at("grants").as_array()) {
        use.grants.emplace_back(grant.at("id").as_string());
    }
    SANQUAN_TRY_ASSIGN(body["use"], use_json(view, block, use));
    return use.grants.size();
}

Result<Answer> show_rights(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const StateSnapshot now = context.ledger.state();
    RightsQuestion question{call,
                            now,
                            viewer,
                            false,
                            call.parameter("asset").value_or(""),
                            call.parameter("holder").value_or(""),
                            context.indexes->subjects()};
    SANQUAN_TRY_ASSIGN(const auto asset, load_asset(now, question.asset));
    question.sees_all = sees_asset(now, question.asset, asset, viewer);
    // SECURITY: the owner of a source learns who may use the product, but not the grants' records.
    const bool sees_only_use =
        !question.holder.empty() && !question.sees_all && viewer.organisation != question.holder;
    question.sees_all |= sees_only_use;
    if (sees_only_use &&
        (!call.parameter("edition") || !contracts::owners_with_sources(*now.view, question.asset)
                                            .contains(viewer.organisation))) {
        return fail(Code::kForbidden,
                    "only the holder, the asset's owners, its authority and auditors may read "
                    "these grants");
    }
    SANQUAN_TRY_ASSIGN(const PastState past, read_state(context, call, now));
    const StateSnapshot& state = past.state;
    const ReadCache once(
        *state.view);  // grants name the same few records, each a search through the past
    const NotingView view(once);
    json::object body;
    body["asset"] = question.asset;
    body["at"] = std::to_string(state.height.value);
    SANQUAN_TRY_ASSIGN(const TimeMs time, read_judged_time(question, state));
    const auto block = contracts::block_on(*now.view, context.ledger.chain(), state.height, time);
    const auto scanned = answer_rights(question, view, block, body);
    const auto judged = scanned ? add_use(question, once, block, body) : scanned;
    SANQUAN_TRY(past.complete());  // else what could not be read might pass for "no such asset"
    SANQUAN_TRY(judged);
    json::array facts;
    if (sees_only_use) {
        body["grants"] = json::array();
    } else if (question.sees_all ||
               !question.holder.empty()) {  // else keys would name others' grants
        for (const auto& key : view.keys()) {
            facts.push_back(json::string(key));
        }
    }
    body["proof_keys"] = std::move(facts);
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work =
        static_cast<double>(*scanned) / kGrantsScannedPerToken + static_cast<double>(*judged);
    return answer;
}

Result<Answer> list_organisations(const RouteContext& context, const Call& call,
                                  const MaybeViewer& /*viewer*/) {
    SANQUAN_TRY_ASSIGN(
        auto page,
        read_page(
            context.ledger, call, "organisation/",
            [](const std::string& cursor) { return check_organisation_id(cursor).has_value(); },
            is_public_record,
            [](const StateSnapshot&, const std::string& id,
               const Bytes& value) -> Result<std::optional<json::value>> {
                SANQUAN_TRY_ASSIGN(const auto record, decode<wire::OrganisationRecord>(
                                                          value, limits::kStateValueBytesMax));
                return std::optional<json::value>(
                    json::object{{"id", id}, {"organisation", to_json(record)}});
            }));
    return page_answer("organisations", std::move(page));
}

}  // namespace

void add_party_routes(Router& router, const RouteContextPtr& context) {
    const auto open = [&](const RouteSpec& spec, auto show) {
        router.add(spec, public_read(context,
                                     [context, show](const Call& call, const MaybeViewer& viewer) {
                                         return show(*context, call, viewer);
                                     }));
    };
    const auto for_member = [&](auto show) {
        return [context, show](const Call& call, const Viewer& viewer) {
            return show(*context, call, viewer);
        };
    };
    open(api::kListOrganisations, &list_organisations);
    open(api::kGetOrganisation, &show_organisation);
    open(api::kGetSupply, &show_supply);
    router.add(api::kGetBalances, member_read(context, for_member(&show_balances)));
    router.add(api::kGetRights, member_list(router, context, for_member(&show_rights)));
}

}  // namespace sanquan::node
