// Who delivers for others, and what a host's server asks: what it must keep, and whose uploads it may take.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contracts/assets/open_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/gate/hosting.h"
#include "contracts/parties/team_keys.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/organisation_id.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/served_view.h"
#include "node/gateway/views/listing.h"
#include "node/reports/erasure.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using HostRow = std::optional<json::value>;

// BOUND: of one seller's listings.
constexpr std::size_t kHostedListingsMax = 10'000;
constexpr double kHostedListingsPerToken = 100;

// The state lists listings only by seller, so one request reads those of each seller once.
class SellersListings {
  public:
    using Listings = std::vector<Shared<wire::ListingRecord>>;

    explicit SellersListings(const LedgerService& ledger) : ledger_(ledger) {}

    const Listings& of(const ReadView& view, const wire::HostedRecord& hosted) {
        const auto [entry, is_new] = by_seller_.try_emplace(hosted.seller());
        if (is_new) {
            const StateRange range = read_range(
                ledger_, keys::reference(hosted.seller(), "listing", ""), {}, kHostedListingsMax);
            read_ += range.records.size();
            for (const auto& record : range.records) {
                if (const auto listing = referenced_listing(view, record.second)) {
                    entry->second[listing->terms().asset()].push_back(listing);
                }
            }
        }
        return entry->second[hosted.asset()];
    }

    [[nodiscard]] double work() const {
        return static_cast<double>(read_) / kHostedListingsPerToken;
    }

  private:
    const LedgerService& ledger_;
    std::map<std::string, std::map<std::string, Listings>> by_seller_;
    std::size_t read_ = 0;
};

Status require_own_host(const Call& call, const Viewer& viewer) {
    if (call.value("organisation") != viewer.organisation) {
        return fail(Code::kForbidden, "only a host and its servers may ask what it hosts");
    }
    return {};
}

Result<Answer> list_hosts(const RouteContext& context, const Call& call) {
    const auto show = [&](const StateSnapshot& state, const std::string& host,
                          const Bytes&) -> Result<HostRow> {
        const auto block = present_block(state, context.ledger.chain(), call);
        const auto offer =
            contracts::standing_offer(*state.view, contracts::question_context(block), host);
        if (!offer) {
            return HostRow();
        }
        json::object shown = to_json(*offer);
        shown["organisation"] = host;
        return HostRow(std::move(shown));
    };
    const auto is_host = [](const std::string& cursor) {
        return check_organisation_id(cursor).has_value();
    };
    SANQUAN_TRY_ASSIGN(Page page, read_page(context.ledger, call, keys::host_service(""), is_host,
                                            is_public_record, show));
    return page_answer("hosts", std::move(page));
}

json::object hosted_asset_json(const StateSnapshot& state, const contracts::BlockContext& block,
                               const wire::HostedRecord& hosted, SellersListings& listings,
                               EffectiveStatus& effective) {
    const ReadView& view = *state.view;
    const std::string& code = hosted.asset();
    const contracts::Context now = contracts::question_context(block);
    const auto verdict =
        contracts::require_hosting(view, now, {hosted.host(), hosted.seller(), code});
    json::object shown;
    if (verdict.passed()) {
        shown = served_asset_json(state, block, hosted.seller(), code, listings.of(view, hosted),
                                  effective);
        shown["editions"] = contracts::series_of(view, code)->editions();
        shown["sample"] = to_hex(contracts::consented_sample(view, now, code));
    }
    json::array erased;
    for (const Bytes& content : reports::withdrawn_contents(view, now, code, /*only_final=*/true)) {
        erased.emplace_back(to_hex(content));
    }
    if (!erased.empty()) {
        shown["erase"] = std::move(erased);
    }
    shown["asset"] = code;
    shown["seller"] = hosted.seller();
    shown["since_ms"] = std::to_string(hosted.since_ms());
    shown["code"] = text(verdict.refused() ? verdict.refusal().code : Code::kOk);
    return shown;
}

Result<Answer> list_hosted(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY(require_own_host(call, viewer));
    const auto asset = call.parameter("asset");
    const auto seller = call.parameter("seller");
    if (asset) {
        SANQUAN_TRY(parse_asset_code(*asset));
    }
    const Chain& chain = context.ledger.chain();
    EffectiveStatus effective(chain, std::nullopt);
    SellersListings listings(context.ledger);
    const auto show = [&](const StateSnapshot& state, const std::string&,
                          const Bytes& value) -> Result<HostRow> {
        SANQUAN_TRY_ASSIGN(const auto hosted,
                           decode<wire::HostedRecord>(value, limits::kStateValueBytesMax));
        if (hosted.ended_ms() != 0 || (seller && hosted.seller() != *seller)) {
            return HostRow();
        }
        return HostRow(hosted_asset_json(state, present_block(state, chain, call), hosted, listings,
                                         effective));
    };
    const auto ends_in_seller = [](const std::string& cursor) {
        return cursor.size() <= limits::kStateKeyBytesMax &&
               check_organisation_id(cursor.substr(cursor.find('/') + 1)).has_value();
    };
    const Bytes prefix = asset ? keys::hosted(viewer.organisation, *asset, "")
                               : keys::hosted_by(viewer.organisation);
    SANQUAN_TRY_ASSIGN(
        Page page, read_page(context.ledger, call, prefix, ends_in_seller, is_public_record, show));
    const RulesVersion rules = present_block(context.ledger.state(), chain, call).rules;
    Answer answer = page_answer("assets", std::move(page), {{"rules", rules}});
    answer.work += effective.work() + listings.work();
    return answer;
}

Code decide_upload(const ReadView& view, const contracts::Context& now,
                   const contracts::Hosting& hosting) {
    contracts::Verdict verdict = contracts::require_active(view, now, hosting.seller);
    if (verdict.passed()) {
        verdict = hosting.asset.empty()
                      ? contracts::may_choose_host(view, now, hosting.seller, hosting.host)
                      : contracts::may_begin_hosting(view, now, hosting);
    }
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

Result<Answer> show_uploader(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY(require_own_host(call, viewer));
    const auto id = KeyId::parse(call.parameter("key").value_or(""));
    if (!id) {
        return fail(Code::kBadRequest, "key must be a key id of 32 hexadecimal digits");
    }
    const std::string asset = call.parameter("asset").value_or("");
    const auto content = from_hex(call.parameter("content").value_or(""));
    if (!content || (!content->empty() && (asset.empty() || content->size() != kDigestBytes))) {
        return fail(Code::kBadRequest, "give content as 64 hexadecimal digits, with its asset");
    }
    const StateSnapshot state = context.ledger.state();
    const ReadView& view = *state.view;
    const auto block = present_block(state, context.ledger.chain(), call);
    const auto selling =
        contracts::find_key_with(view, id->view(), contracts::power::kSell, block.time);
    const auto publishing =
        contracts::find_key_with(view, id->view(), contracts::power::kPublish, block.time);
    json::object body{{"may_sell", selling != nullptr},
                      {"may_publish", publishing != nullptr},
                      {"hosted", false}};
    Code code = Code::kAccessWrongKey;
    if (const auto& key = selling ? selling : publishing) {
        const contracts::Hosting hosting{viewer.organisation, key->organisation(), asset, *content};
        code = decide_upload(view, contracts::question_context(block), hosting);
        const auto chosen = contracts::chosen_host(view, hosting.seller);
        body["hosted"] = asset.empty() ? chosen && chosen->host() == hosting.host
                                       : contracts::is_agreed(view, hosting);
        body["signer"] =
            json::object{{"organisation", key->organisation()}, {"key", to_json(key->key())}};
    }
    body["allowed"] = code == Code::kOk;
    body["code"] = text(code);
    body["number"] = static_cast<std::uint32_t>(code);
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = 1;
    return answer;
}

}  // namespace

void add_host_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListHosts,
               public_list(router, context, [context](const Call& call, const MaybeViewer&) {
                   return list_hosts(*context, call);
               }));
    router.add(api::kListHostedAssets,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_hosted(*context, call, viewer);
               }));
    router.add(api::kGetUploader,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_uploader(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
