// The editions of an asset. They are numbered, so a page is read key by key and costs the same however many there are.
#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/grants/use_chain.h"
#include "ledger/base/number.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/host_access.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/inspection_view.h"
#include "node/gateway/views/assets/series_view.h"
#include "node/gateway/views/listing.h"
#include "node/reports/erasure.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using AskedLicence = std::optional<contracts::IncludedEditions>;

constexpr double kEditionsPerToken = 20;

// The numbers above `after` and up to `last`.
struct EditionRange {
    std::uint32_t after = 0;
    std::uint32_t last = 0;
    bool is_newest_first = false;
};

Result<std::uint32_t> parse_edition_number(const std::string& name, const std::string& text) {
    const auto number = parse_whole<std::uint32_t>(text);
    if (!number) {
        return fail(Code::kBadRequest, name + ": write an edition's number, such as 12");
    }
    return *number;
}

Result<EditionRange> read_edition_range(const Call& call, std::uint32_t count) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    SANQUAN_TRY_ASSIGN(const bool is_newest_first, read_switch(call, "newest"));
    if (call.parameter(is_newest_first ? "after" : "before")) {
        return fail(Code::kBadRequest, "give after alone, or before with newest=true");
    }
    const auto size = static_cast<std::uint32_t>(limit);
    if (!is_newest_first) {
        SANQUAN_TRY_ASSIGN(const std::uint32_t given,
                           parse_edition_number("after", call.parameter("after").value_or("0")));
        const std::uint32_t after = std::min(given, count);
        return EditionRange{after, after + std::min(size, count - after), false};
    }
    std::uint32_t last = count;
    if (const auto text = call.parameter("before")) {
        SANQUAN_TRY_ASSIGN(const std::uint32_t before, parse_edition_number("before", *text));
        last = std::min(count, std::max(before, 1U) - 1);
    }
    return EditionRange{last - std::min(size, last), last, true};
}

// To a host's server, an asset that it does not deliver is as open as it is to a stranger.
Status require_readable_editions(const RouteContext& context, const StateSnapshot& state,
                                 const std::string& code, const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto asset, readable_asset(state, code, viewer));
    if (!may_list(asset, std::nullopt) && is_foreign_to_host(context.ledger, code, *viewer)) {
        return fail(Code::kForbidden, "a host's server reads only the assets that it hosts");
    }
    return {};
}

// The licence of ?order= or ?grant=, if the call names one.
Result<AskedLicence> read_asked_licence(const RouteContext& context, const StateSnapshot& state,
                                        const Call& call, const MaybeViewer& viewer) {
    const auto order_id = call.parameter("order");
    const auto grant_id = call.parameter("grant");
    if (!order_id && !grant_id) {
        return AskedLicence();
    }
    if (order_id && grant_id) {
        return fail(Code::kBadRequest, "give order or grant, not both");
    }
    if (!viewer) {
        return fail(Code::kAuthenticationRequired, "only its parties may ask about a licence");
    }
    const ReadView& view = *state.view;
    const std::string& code = call.value("code");
    const auto block = present_block(state, context.ledger.chain(), call);
    const contracts::Context now = contracts::question_context(block);
    // SECURITY: a server learns nothing about its organisation's purchases.
    const auto may_ask = [&](const Bytes& key, const std::string& seller) {
        return (!viewer->only_delivers && may_read(state, key, viewer)) ||
               std::ranges::count(sellers_served(context.ledger, code, *viewer), seller) > 0;
    };
    if (order_id) {
        const Bytes key = keys::order(*order_id);
        const auto order = contracts::peek<wire::OrderRecord>(view, key);
        if (order && order->asset() == code &&
            (may_ask(key, order->seller()) || may_ask(key, contracts::server_of(view, *order)))) {
            return AskedLicence(contracts::IncludedEditions::of_order(view, now, *order));
        }
    } else {
        const Bytes key = keys::grant(*grant_id);
        const auto grant = contracts::peek<wire::GrantRecord>(view, key);
        if (grant && grant->asset() == code &&
            may_ask(key, contracts::seller_of_use(view, *grant))) {
            return AskedLicence(contracts::IncludedEditions::of_grant(view, now, *grant_id));
        }
    }
    // SECURITY: somebody else's licence looks like one that does not exist.
    return fail(Code::kNotFound,
                "no such order or grant of this asset is visible to you; list your licences: "
                "sanquan holdings");
}

void add_withdrawn_contents(const ReadView& view, const contracts::BlockContext& block,
                            const std::string& code, json::object& body) {
    json::array contents;
    for (const Bytes& content : reports::withdrawn_contents(
             view, contracts::question_context(block), code, /*only_final=*/false)) {
        contents.emplace_back(to_hex(content));
    }
    if (!contents.empty()) {
        body["consent_withdrawn"] = std::move(contents);
    }
}

Result<Answer> list_editions(const RouteContext& context, const Call& call,
                             const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(require_readable_editions(context, state, code, viewer));
    SANQUAN_TRY_ASSIGN(const AskedLicence licence,
                       read_asked_licence(context, state, call, viewer));
    const ReadCache view(*state.view);
    const std::uint32_t count = contracts::edition_count(view, code);
    SANQUAN_TRY_ASSIGN(const EditionRange range, read_edition_range(call, count));
    const auto block = present_block(state, context.ledger.chain(), call);
    const std::uint32_t size = range.last - range.after;
    json::array editions;
    for (std::uint32_t i = 0; i < size; ++i) {
        const std::uint32_t number = range.is_newest_first ? range.last - i : range.after + 1 + i;
        if (const auto edition = contracts::find_edition(view, code, number)) {
            editions.emplace_back(edition_json(view, block, *edition, licence));
        }
    }
    json::object body;
    body["asset"] = code;
    body["count"] = count;
    body["series"] = series_json(view, block, code);
    body["editions"] = std::move(editions);
    if (range.is_newest_first && range.after > 0) {
        body["next_before"] = range.after + 1;
    } else if (!range.is_newest_first && range.last < count) {
        body["next_after"] = range.last;
    }
    if (viewer) {
        add_undeliverable(view, block, code, viewer->organisation, body);
    }
    if (viewer && range.after == 0) {
        add_withdrawn_contents(view, block, code, body);
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = size / kEditionsPerToken;
    return answer;
}

Result<Answer> show_edition(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(require_readable_editions(context, state, code, viewer));
    SANQUAN_TRY_ASSIGN(const std::uint32_t number,
                       parse_edition_number("number", call.value("number")));
    SANQUAN_TRY_ASSIGN(const AskedLicence licence,
                       read_asked_licence(context, state, call, viewer));
    const auto edition = contracts::find_edition(*state.view, code, number);
    if (!edition) {
        return fail(Code::kNotFound, "the asset has no edition " + std::to_string(number) +
                                         "; list its editions: sanquan edition list " + code);
    }
    json::object body;
    body["edition"] = edition_json(*state.view, present_block(state, context.ledger.chain(), call),
                                   *edition, licence);
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_inspections(const RouteContext& context, const Call& call,
                                const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(require_readable_editions(context, state, code, viewer));
    const auto asked = call.parameter("file");
    const Bytes file = from_hex(asked.value_or("")).value_or(Bytes());
    if (asked && file.size() != kDigestBytes) {
        return fail(Code::kBadRequest,
                    "file: write a fingerprint as 64 lower-case hexadecimal digits");
    }
    json::object body;
    add_inspections(state, code, file, viewer, body);
    add_related_inspections(state, code, body);
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace

void add_edition_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetInspections,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return show_inspections(*context, call, viewer);
               }));
    router.add(api::kListEditions,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return list_editions(*context, call, viewer);
               }));
    router.add(api::kGetEdition,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return show_edition(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
