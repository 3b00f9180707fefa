// What a visitor, a portal or a service asks about an open dataset's file.
#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <utility>

#include "contracts/gate/hosting.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/open_file.h"

namespace sanquan::node {
namespace {

Result<OpenFileFacts> find_asked_file(const ReadView& view, const contracts::BlockContext& block,
                                      const Call& call) {
    const auto edition = call.parameter("edition");
    if (const auto hex = call.parameter("content")) {
        const auto content = from_hex(*hex);
        if (edition || !content || content->size() != kDigestBytes) {
            return fail(Code::kBadRequest, "content: write 64 hexadecimal digits, without edition");
        }
        return find_open_content(view, block, call.value("code"), *content);
    }
    const std::uint32_t number = parse_whole<std::uint32_t>(edition.value_or("")).value_or(0);
    if (edition && number == 0) {
        return fail(Code::kBadRequest, "edition: write a number from 1 on");
    }
    return find_open_file(view, block, call.value("code"), number);
}

Result<Answer> show_open_file(const RouteContext& context, const Call& call) {
    const StateSnapshot state = context.ledger.state();
    const ReadView& view = *state.view;
    const auto block = present_block(state, context.ledger.chain(), call);
    SANQUAN_TRY_ASSIGN(const OpenFileFacts file, find_asked_file(view, block, call));
    boost::json::object body{
        {"allowed", file.code == Code::kOk}, {"code", text(file.code)}, {"gone", file.is_gone}};
    if (!file.seller.empty()) {
        const std::string portal = network_portal(context.ledger, view, block);
        const std::string origin = open_origin(view, block, file.seller, portal);
        body["asset"] = call.value("code");
        body["seller"] = file.seller;
        body["edition"] = file.edition;
        body["newest"] = file.newest;
        body["fingerprint"] = to_hex(file.fingerprint);
        body["name"] = file.name;
        body["path"] = file.path;
        body["edition_path"] = file.edition_path;
        body["portal"] = portal_of_seller(view, block, file.seller, portal);
        body["url"] = origin.empty() ? origin : origin + file.path;
        if (const auto service = contracts::service_for(view, contracts::question_context(block),
                                                        file.seller, call.value("code"))) {
            body["service"] = to_json(*service);
        }
    }
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace

void add_open_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetOpenFile,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return show_open_file(*context, call);
               }));
}

}  // namespace sanquan::node
