#include "node/gateway/views/use_view.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/rights/clock.h"
#include "contracts/rights/editions.h"
#include "contracts/rights/paid.h"
#include "contracts/rights/rights_query.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

// A download is judged by the same rules, but some of its refusals take nothing from the right itself.
Code code_of_use(Code access, std::uint32_t edition) {
    const bool concerns_download = access == Code::kAccessUseNeeded ||
                                   access == Code::kAccessNoContent ||
                                   (access == Code::kAccessCallsOnly && edition == 0);
    return concerns_download ? Code::kOk : access;
}

boost::json::object way_to_use(std::string_view basis, Code code) {
    return {{"basis", basis}, {"code", info(code).text}};
}

boost::json::object way_by_grant(const ReadView& view, const contracts::BlockContext& block,
                                 contracts::AccessQuestion access,
                                 const contracts::HeldGrant& grant) {
    access.grant = grant.id;
    boost::json::object way = way_to_use(
        grant.id,
        grant.state != Code::kOk
            ? grant.state
            : code_of_use(contracts::decide_access(view, block, access).code, access.edition));
    if (grant.until_ms != grant.record.valid_until_ms()) {
        way["until_ms"] = std::to_string(grant.until_ms);
    }
    const contracts::Context then = contracts::question_context(block);
    if (block.has(contracts::Change::kLicencesRegainLostTime) &&
        contracts::is_paid(view, then, grant.id, grant.record)) {
        auto& stops = way["stops_ms"].emplace_array();
        for (const auto& span : contracts::stopped_spans(view, then, grant.id, grant.record)) {
            if (span.until > grant.record.valid_from_ms() &&
                span.from <= std::min(block.time.value, grant.until_ms)) {
                stops.emplace_back(std::to_string(span.from));
                stops.emplace_back(std::to_string(span.until));
            }
        }
    }
    return way;
}

}  // namespace

Result<boost::json::object> use_json(const ReadView& view, const contracts::BlockContext& block,
                                     const UseQuestion& question) {
    const auto asset = contracts::peek<wire::AssetRecord>(view, keys::asset(question.asset));
    if (!asset) {
        return fail(Code::kNotFound, "asset " + question.asset + " was not yet registered then");
    }
    contracts::AccessQuestion access;
    access.asker = question.holder;
    access.asset = question.asset;
    access.edition =
        question.edition != 0 ? question.edition : contracts::newest_on_sale(view, question.asset);
    if (access.edition == 0) {
        access.edition = contracts::edition_count(view, question.asset);
    }
    boost::json::array ways;
    for (const std::string& id : question.grants) {
        const auto grant = contracts::describe_grant(view, block, id);
        if (grant.record.holder() == question.holder) {
            ways.emplace_back(way_by_grant(view, block, access, grant));
        }
    }
    if (std::ranges::count(asset->owners(), question.holder, &wire::OwnershipShare::organisation) >
        0) {
        const auto edition = contracts::find_edition(view, question.asset, access.edition);
        const Code without = access.edition == 0 ? Code::kOk : Code::kEditionUnknown;
        ways.emplace_back(way_to_use(
            "OWNER", edition ? contracts::decide_edition(view, block, *edition) : without));
    }
    const contracts::Access open = contracts::decide_access(view, block, access);
    if (open.terms && open.terms->basis == contracts::AccessBasis::kOpen) {
        ways.emplace_back(way_to_use("OPEN", code_of_use(open.code, access.edition)));
    }
    return boost::json::object{{"edition", access.edition},
                               {"time_ms", std::to_string(block.time.value)},
                               {"ways", std::move(ways)}};
}

}  // namespace sanquan::node
