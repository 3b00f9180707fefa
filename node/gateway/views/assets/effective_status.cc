#include "node/gateway/views/assets/effective_status.h"

#include <boost/json/array.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/rule_book.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/views/assets/stop_view.h"
#include "node/reports/steps/orderable.h"

namespace sanquan::node {
namespace {

constexpr double kRuleReadsPerToken = 500;

// A state that rules can be asked about, and that counts their reads.
class AskedState final : public ReadView {
  public:
    AskedState(const StateSnapshot& state, const Chain& chain, std::size_t& reads)
        : context(contracts::question_context(
              contracts::block_on(*state.view, chain, state.height.next(), state.time))),
          below_(*state.view),
          reads_(reads) {
        context.rule_book = &book_;
    }

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        ++reads_;
        return below_.get(key);
    }

    [[nodiscard]] bool shows_stops() const { return context.has(contracts::Change::kStopsEnd); }

    contracts::Context context;

  private:
    contracts::RuleBook book_;
    const ReadView& below_;
    std::size_t& reads_;
};

struct Standing {
    std::string status;
    Code blocked_by = Code::kOk;

    void write(bool is_member, boost::json::object& shown) const {
        shown["effective_status"] = status;
        if (is_member && blocked_by != Code::kOk) {
            shown["blocked_by"] = text(blocked_by);
        }
    }
};

// What stops trade in a certified asset although its status says nothing of it.
contracts::Verdict check_not_stopped(const AskedState& state, const std::string& code) {
    if (!state.shows_stops()) {
        return contracts::kPass;
    }
    const wire::AssetRecord asset = contracts::with_all_verdicts(
        state, state.context, code, contracts::load_asset(state, code));
    if (asset.level() == wire::CORE) {
        return contracts::refuse(Code::kLevelCore);
    }
    SANQUAN_TRY_PASS(contracts::no_negative_review(code, asset));
    return contracts::require_no_trade_stop(steps::statement_stops(state, state.context, code, {}));
}

// Adds the stops that are in force on the asset, and on the listing and its seller if there is one.
void add_stops(const StateSnapshot& state, const AskedState& asked, const MaybeViewer& viewer,
               const std::string& code, const wire::ListingRecord& listing,
               boost::json::object& shown) {
    if (!viewer || !asked.shows_stops()) {
        return;
    }
    std::vector<std::string> subjects{keys::asset(code)};
    if (!listing.id().empty()) {
        subjects.insert(subjects.end(),
                        {keys::listing(listing.id()), keys::organisation(listing.seller())});
    }
    boost::json::array stops;
    for (const std::string& subject : subjects) {
        for (const auto& stop : contracts::office_stops_on(asked, asked.context, subject)) {
            stops.push_back(stop_json(state, asked.context, stop, *viewer));
        }
    }
    for (const auto& one : steps::statement_stops(asked, asked.context, code, listing.seller())) {
        const std::string name = contracts::trade_stop_name(one);
        if (const auto stop = contracts::find_stop(asked, asked.context, name)) {
            stops.push_back(stop_json(state, asked.context, *stop, *viewer));
        }
    }
    if (!stops.empty()) {
        shown["stops"] = std::move(stops);
    }
}

contracts::Verdict check_usable(const AskedState& state, const std::string& code,
                                wire::AssetStatus status) {
    if (contracts::is_certified(status)) {
        SANQUAN_TRY_PASS(contracts::certified(state, state.context, code));
        SANQUAN_TRY_PASS(contracts::sources_granted(state, state.context, code));
        return check_not_stopped(state, code);
    }
    return status == wire::ASSET_CANCELLED || status == wire::ASSET_REFUSED
               ? contracts::kPass
               : contracts::require_not_frozen(state, state.context, keys::asset(code));
}

Standing standing_of(const AskedState& state, const std::string& code, wire::AssetRecord asset) {
    if (contracts::has_lapsed(state, state.context.time, code, asset)) {
        contracts::resume(asset);
    }
    const wire::AssetStatus status = contracts::status_at(asset, state.context.time);
    const contracts::Verdict verdict = check_usable(state, code, status);
    if (verdict.passed()) {
        return {wire::AssetStatus_Name(status)};
    }
    const Code reason = verdict.refusal().code;
    return {reason == Code::kSubjectFrozen ? "ASSET_FROZEN" : "ASSET_BLOCKED", reason};
}

Standing standing_of(const AskedState& state, const wire::ListingRecord& listing) {
    const wire::ListingStatus status = listing.status();
    const bool is_closed = status == wire::DELISTED || status == wire::LISTING_REVOKED;
    if (!is_closed && state.context.time.value >= listing.terms().valid_until_ms()) {
        return {"LISTING_EXPIRED"};
    }
    const contracts::Verdict verdict = status == wire::LISTED
                                           ? steps::check_orderable(state, state.context, listing)
                                           : contracts::kPass;
    if (verdict.passed()) {
        // The steps treat the owners' consent to sealing apart, but without it no order passes.
        const Code sealing =
            status == wire::LISTED && contracts::is_sealed_only(state, listing.id())
                ? contracts::decide_sealed_offer(state, state.context.block(), listing)
                : Code::kOk;
        return {sealing == Code::kOk ? wire::ListingStatus_Name(status) : "LISTING_BLOCKED",
                sealing};
    }
    const Code reason = verdict.refusal().code;
    const bool is_frozen = reason == Code::kSubjectFrozen || reason == Code::kPartyFrozen;
    return {is_frozen ? "LISTING_FROZEN" : "LISTING_BLOCKED", reason};
}

}  // namespace

void EffectiveStatus::add(const StateSnapshot& state, const std::string& code,
                          const wire::AssetRecord& asset, boost::json::object& shown) {
    const AskedState asked(state, chain_, reads_);
    const Standing standing = standing_of(asked, code, asset);
    standing.write(viewer_.has_value(), shown);
    if (standing.blocked_by != Code::kOk || !contracts::is_certified(asset.status())) {
        add_stops(state, asked, viewer_, code, wire::ListingRecord(), shown);
    }
}

void EffectiveStatus::add(const StateSnapshot& state, const wire::ListingRecord& listing,
                          boost::json::object& shown) {
    const AskedState asked(state, chain_, reads_);
    const Standing standing = standing_of(asked, listing);
    standing.write(viewer_.has_value(), shown);
    if (standing.blocked_by != Code::kOk) {
        add_stops(state, asked, viewer_, listing.terms().asset(), listing, shown);
    }
    if (asked.context.has(contracts::Change::kAcceptanceBounded)) {
        shown["acceptance_ms_max"] =
            std::to_string(contracts::longest_acceptance_ms(asked, asked.context, listing.id()));
    }
    if (const auto calls = contracts::find_call_offer(asked, listing.id())) {
        shown["calls"] = to_json(*calls);
    }
}

void EffectiveStatus::add_freeze(const StateSnapshot& state, const std::string& code,
                                 const MaybeViewer& viewer, boost::json::object& shown) {
    const AskedState asked(state, chain_, reads_);
    const auto freeze = contracts::active_freeze(asked, asked.context, keys::asset(code));
    if (freeze && may_read(state, keys::freeze(keys::asset(code)), viewer)) {
        shown["freeze"] = {{"by", freeze->by()},
                           {"reason", freeze->reason()},
                           {"ratified", freeze->ratified()},
                           {"until_ms", std::to_string(contracts::freeze_end(*freeze).value)}};
    }
}

double EffectiveStatus::work() const { return static_cast<double>(reads_) / kRuleReadsPerToken; }

}  // namespace sanquan::node
