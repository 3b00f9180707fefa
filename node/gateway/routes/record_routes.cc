// Any record of the state: one by its key, or all that stand below one.
#include <boost/json/object.hpp>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_record.h"
#include "node/gateway/access/own_candidates.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/grant_terms.h"
#include "node/gateway/views/bank_records.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/agreed_price.h"
#include "node/reports/proposal_words.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

Result<json::value> record_json(const Chain& chain, const StateSnapshot& state, const Bytes& key,
                                const Bytes& value, const MaybeViewer& viewer) {
    const auto record = decode_record(key, value);
    if (record == nullptr) {
        return fail(Code::kCorrupt, "record " + key);
    }
    json::object shown{{"key", key}, {"record", to_json(*record)}};
    if (key.starts_with("grant/")) {
        add_revenue_terms(state, shape_of(key).id, viewer, shown);
    }
    if (key.starts_with("negotiation/")) {
        add_offer_end(*state.view, shape_of(key).id, shown);
    }
    if (const auto* draft = dynamic_cast<const wire::DraftRecord*>(record.get())) {
        add_corrected_credits(state, *draft, shown);
    }
    if (const auto* agreement = dynamic_cast<const wire::AgreementRecord*>(record.get())) {
        shown["effective_status"] =
            wire::AgreementStatus_Name(contracts::agreement_status(*agreement, state.time));
    }
    if (const auto* proposal = dynamic_cast<const wire::ProposalRecord*>(record.get())) {
        const auto block = contracts::block_on(*state.view, chain, state.height, state.time);
        const journal::Cell words =
            reports::proposal_words(*state.view, contracts::question_context(block), *proposal);
        shown["words"] = json::object{{"zh", words.zh}, {"en", words.text}};
    }
    return json::value(std::move(shown));
}

// The record, or with ?follow=true those that it lists.
Result<json::array> records_json(const Chain& chain, const StateSnapshot& state, const Call& call,
                                 const Bytes& key, const Bytes& value, const MaybeViewer& viewer) {
    const bool follows = call.parameter("follow") == "true";
    json::array records;
    for (const Bytes& one : follows ? keys_listed_by(key, value) : std::vector{key}) {
        const Bytes found = one == key ? value : state.view->get(one).value_or(Bytes());
        SANQUAN_TRY_ASSIGN(auto shown, record_json(chain, state, one, found, viewer));
        records.push_back(std::move(shown));
    }
    return records;
}

Result<Answer> show_record(const RouteContext& context, const Call& call, const Bytes& key,
                           const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(may_read(state, key, viewer));
    const auto value = state.view->get(key);
    if (!value) {
        return fail(Code::kNotFound, key);
    }
    Page page;
    page.stamp = stamp_of(state);
    SANQUAN_TRY_ASSIGN(page.items,
                       records_json(context.ledger.chain(), state, call, key, *value, viewer));
    return page_answer("records", std::move(page));
}

// Those below `prefix` that the viewer may read.
Result<Answer> list_records(const RouteContext& context, Call call, const Bytes& prefix,
                            const MaybeViewer& viewer) {
    if (!viewer) {  // a stranger is told that an account would help, instead of shown nothing
        SANQUAN_TRY(may_read(context.ledger.state(), prefix, viewer));
    }
    if (const auto day = call.parameter("from_day"); day && !call.parameter("cursor")) {
        SANQUAN_TRY_ASSIGN(call.query["cursor"],
                           cursor_before_day(*context.ledger.state().view, prefix, *day));
    }
    if (call.parameter("follow") == "true" && prefix.starts_with("payout-file/")) {
        return fail(Code::kBadRequest,
                    "follow takes one payout file at a time; give its whole key");
    }
    Candidates candidates(context.indexes->subjects());
    if (viewer && (prefix == "order/" || prefix == "negotiation/")) {
        SANQUAN_TRY(keep_own_trades(candidates, context.ledger, prefix, *viewer));
    } else if (viewer && prefix == "grant/") {
        SANQUAN_TRY(keep_own_grants(candidates, context.ledger, *viewer));
    }
    SANQUAN_TRY_ASSIGN(auto page,
                       read_page(
                           context.ledger, call, prefix,
                           [](const std::string& cursor) {
                               return !cursor.empty() && cursor.size() <= limits::kStateKeyBytesMax;
                           },
                           [&](const StateSnapshot& now, const std::string& rest, const Bytes&) {
                               return may_read(now, prefix + rest, viewer).has_value();
                           },
                           [&](const StateSnapshot& state, const std::string& rest,
                               const Bytes& value) -> Result<std::optional<json::value>> {
                               SANQUAN_TRY_ASSIGN(auto shown,
                                                  records_json(context.ledger.chain(), state, call,
                                                               prefix + rest, value, viewer));
                               return std::optional(std::move(shown.front()));
                           },
                           &candidates));
    return page_answer("records", std::move(page));
}

Result<Answer> read_records(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer) {
    const Bytes key = call.parameter("key").value_or("");
    if (key.empty() || key.size() > limits::kStateKeyBytesMax) {
        return fail(
            Code::kBadRequest,
            "key must be 1 to 255 bytes, such as parameter/admission.validity_window_ms, or "
            "tender/ for all tenders");
    }
    SANQUAN_TRY(read_switch(call, "follow"));
    return key.back() == '/' ? list_records(context, call, key, viewer)
                             : show_record(context, call, key, viewer);
}

}  // namespace

void add_record_routes(Router& router, const RouteContextPtr& context) {
    const auto read = [context](const Call& call, const MaybeViewer& viewer) {
        return read_records(*context, call, viewer);
    };
    router.add(api::kListRecords,
               [one = public_read(context, read), list = public_list(router, context, read)](
                   Call call, const Reply& reply) {
                   if (call.parameter("key").value_or("").ends_with('/')) {
                       list(std::move(call), reply);
                   } else {
                       reply(one(call));
                   }
               });
}

}  // namespace sanquan::node
