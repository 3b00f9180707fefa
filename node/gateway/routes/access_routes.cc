// What a seller's server and its buyers ask: where the server is, and whether it may send a file.
#include <boost/json/object.hpp>

#include "contracts/access/access.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/organisation_id.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/api_routes_view.h"
#include "node/gateway/views/market/meter_view.h"
#include "node/gateway/views/market/sealed_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// In tokens. A server asks once a second for each download, so its budget must cover hundreds of them.
constexpr double kAccessWork = 1;

Result<contracts::AccessQuestion> read_access_question(const Call& call, const Viewer& viewer) {
    contracts::AccessQuestion question{.asker = viewer.organisation,
                                       .only_delivers = viewer.only_delivers,
                                       .asset = call.parameter("asset").value_or(""),
                                       .order = call.parameter("order").value_or(""),
                                       .grant = call.parameter("grant").value_or(""),
                                       .use = call.parameter("use").value_or(""),
                                       .key = std::nullopt};
    if (!question.order.empty() && !question.grant.empty()) {
        return fail(Code::kBadRequest, "give order or grant, not both");
    }
    const bool names_licence = !question.order.empty() || !question.grant.empty();
    question.hosted_for = call.parameter("hosted_for").value_or("");
    question.meter = call.parameter("meter").value_or("");
    if (!question.meter.empty() && (names_licence || call.parameter("sample"))) {
        return fail(Code::kBadRequest, "give meter without order, grant or sample");
    }
    if (const auto calls = call.parameter("calls")) {
        if ((*calls != "true" && *calls != "1") || !names_licence) {
            return fail(Code::kBadRequest, "give calls=true with an order or a grant");
        }
        question.is_for_calls = true;
    }
    if (!names_licence && question.meter.empty() && question.asset.empty()) {
        return fail(Code::kBadRequest, "give order or grant, or the asset for the open channel");
    }
    if (const auto sample = call.parameter("sample")) {
        if (*sample != "true" || !question.order.empty() || !question.grant.empty()) {
            return fail(Code::kBadRequest, "give sample=true with the asset alone");
        }
        question.is_sample = true;
    }
    if (const auto sealed = call.parameter("sealed")) {
        if (*sealed != "true" || !names_licence || question.is_for_calls) {
            return fail(Code::kBadRequest, "give sealed=true with the order of a file");
        }
        question.is_sealed = true;
    }
    if (const auto text = call.parameter("edition")) {
        question.edition = *text == "newest" ? contracts::kNewestEdition
                                             : parse_whole<std::uint32_t>(*text).value_or(0);
        if (question.edition == 0 || question.is_sample || question.is_for_calls ||
            !question.meter.empty()) {
            return fail(Code::kBadRequest,
                        "edition: write a number from 1 on, without sample, calls or meter");
        }
    }
    if (const auto text = call.parameter("key")) {
        const auto id = KeyId::parse(*text);
        if (!id) {
            return fail(Code::kBadRequest, "key must be a key id of 32 hexadecimal digits");
        }
        question.key = id->bytes();
    }
    return question;
}

std::string_view basis_name(contracts::AccessBasis basis) {
    if (basis == contracts::AccessBasis::kOpen) {
        return "OPEN";
    }
    if (basis == contracts::AccessBasis::kSample) {
        return "SAMPLE";
    }
    if (basis == contracts::AccessBasis::kOwner) {
        return "OWNER";
    }
    if (basis == contracts::AccessBasis::kReview) {
        return "REVIEW";
    }
    if (basis == contracts::AccessBasis::kMeter) {
        return "METER";
    }
    return basis == contracts::AccessBasis::kOrder ? "ORDER" : "GRANT";
}

void add_access_terms(const contracts::AccessTerms& terms, json::object& body) {
    body["basis"] = basis_name(terms.basis);
    body["asset"] = terms.asset;
    body["seller"] = terms.seller;
    body["holder"] = terms.holder;
    body["order"] = terms.order;
    body["grant"] = terms.grant;
    body["fingerprint"] = to_hex(terms.fingerprint);
    if (terms.edition != 0) {
        body["edition"] = terms.edition;
    }
    body["deliver"] = terms.must_deliver;
    body["metered"] = terms.is_metered;
    body["paid_by_use"] = terms.is_paid_by_use;
    if (terms.uses_left) {
        body["uses_left"] = std::to_string(*terms.uses_left);
    }
    body["until_ms"] = std::to_string(terms.until_ms);
    add_seal(terms.seal, body);
    if (terms.calls && !terms.meter) {
        body["calls"] = to_json(*terms.calls);
    }
}

Result<Answer> show_access(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto question, read_access_question(call, viewer));
    const StateSnapshot state = context.ledger.state();
    const auto block = present_block(state, context.ledger.chain(), call);
    const contracts::Access access = contracts::decide_access(*state.view, block, question);
    json::object body;
    body["allowed"] = access.code == Code::kOk;
    body["code"] = info(access.code).text;
    body["number"] = static_cast<std::uint32_t>(access.code);
    if (access.signer) {
        body["signer"] = json::object{{"organisation", access.signer->organisation()},
                                      {"key", to_json(access.signer->key())}};
    }
    if (access.terms) {
        add_access_terms(*access.terms, body);
        if (const auto provision = contracts::find_provision(
                *state.view, contracts::question_context(block), access.terms->asset);
            provision && access.terms->basis != contracts::AccessBasis::kSample &&
            !provision->file.empty()) {
            body["file"] = provision->file;
        }
        if (access.terms->meter) {
            body["meter"] = meter_json(*state.view, *access.terms->meter, block.time);
            add_route_targets(*state.view, block, access.terms->asset,
                              access.terms->meter->seller(), body["meter"].as_object());
        }
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = kAccessWork;
    return answer;
}

void add_hosting(const ReadView& view, const std::string& id, const MaybeViewer& viewer,
                 json::object& body) {
    if (const auto offer = contracts::peek<wire::HostServiceRecord>(view, keys::host_service(id))) {
        body["hosting"] = to_json(*offer);
    }
    if (const auto chosen = contracts::chosen_host(view, id)) {
        body["host"] = chosen->host();
        if (viewer && viewer->organisation == id) {
            body["hosted_assets"] = json::array(chosen->assets().begin(), chosen->assets().end());
        }
    }
}

Result<Answer> show_service(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer) {
    const std::string& id = call.value("organisation");
    SANQUAN_TRY(check_organisation_id(id));
    const StateSnapshot state = context.ledger.state();
    const ReadView& view = *state.view;
    if (!contracts::find_organisation(view, id)) {
        return fail(Code::kNotFound, "organisation " + id);
    }
    json::array key_list;
    const wire::DeliveryKeysRecord listed = contracts::delivery_keys_of(view, id);
    for (const Bytes& key_id : listed.keys()) {
        const auto key =
            contracts::load_existing<wire::KeyRecord>(view, keys::delivery_key(key_id));
        key_list.push_back(
            json::object{{"key_id", to_hex(key_id)},
                         {"key", to_json(key.key())},
                         {"live", contracts::is_live(key, present_time(state, call))},
                         {"valid_from_ms", std::to_string(key.valid_from_ms())},
                         {"valid_until_ms", std::to_string(key.valid_until_ms())}});
    }
    const auto block = present_block(state, context.ledger.chain(), call);
    const auto service = contracts::service_of(view, contracts::question_context(block), id);
    json::object body;
    body["organisation"] = id;
    body["service"] = service ? json::value(to_json(*service)) : json::value();
    body["delivery_keys"] = std::move(key_list);
    add_hosting(view, id, viewer, body);
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace

void add_access_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetAccess,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_access(*context, call, viewer);
               }));
    router.add(api::kGetService,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return show_service(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
