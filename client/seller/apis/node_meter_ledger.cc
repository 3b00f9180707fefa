#include "client/seller/apis/node_meter_ledger.h"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/seller/apis/served_apis.h"
#include "client/support/answer.h"
#include "ledger/codec/json_format.h"

namespace sanquan::seller {
namespace {

// A seller of files alone need not ask the ledger about meters.
bool has_sold_calls(const std::filesystem::path& folder) {
    std::error_code absent;
    return std::filesystem::exists(folder / kApisFolder, absent) ||
           std::filesystem::exists(folder / kCallsFolder, absent);
}

// A refusal is believed for as long as a permit is used before it is renewed.
constexpr std::chrono::seconds kRefusalLifetime{1};

MeterStage stage_named(api::MeterEffectiveStatus status) {
    if (status == api::MeterEffectiveStatus::kOpen) {
        return MeterStage::kOpen;
    }
    return status == api::MeterEffectiveStatus::kEnded ? MeterStage::kEnded : MeterStage::kClosed;
}

Code refusal_in(const client::SubmitAnswer& answer) {
    const auto outcome = api::Outcome::read(answer.body).value_or(api::Outcome());
    for (const auto& result : outcome.receipt().results()) {
        if (const auto code = find_code(result.code()); code && *code != Code::kOk) {
            return *code;
        }
    }
    return Code::kRefusedByLedger;
}

class NodeMeterLedger final : public MeterLedger {
  public:
    NodeMeterLedger(std::filesystem::path folder, LedgerLink& ledger, ServiceLog& log)
        : folder_(std::move(folder)), ledger_(ledger), log_(log) {}

    Result<MeterPermit> ask(const std::string& meter) override {
        const auto asked = std::chrono::steady_clock::now();
        SANQUAN_TRY_ASSIGN(const AccessAnswer access,
                           ledger_.ask({.download = {}, .key = {}, .meter = meter}));
        if (access.meter.empty()) {
            return fail(Code::kMeterUnknown);
        }
        SANQUAN_TRY_ASSIGN(MeterTerms terms, read_meter(access.meter));
        MeterPermit permit{std::move(terms), access.code, access.good_until, offered_api(access)};
        if (permit.code == Code::kAccessEnded && permit.terms.until <= client::now_ms()) {
            permit.code = Code::kMeterEnded;
        }
        if (permit.code == Code::kMeterEnded || permit.code == Code::kMeterClosed) {
            SANQUAN_TRY_ASSIGN(permit.code, refusal_of_licence(access.grant, permit.code));
        }
        if (permit.code != Code::kOk) {
            permit.good_until = asked + kRefusalLifetime;
        }
        return permit;
    }

    Result<MeterPage> list(const std::string& cursor) override {
        MeterPage page;
        if (!has_sold_calls(folder_)) {
            return page;
        }
        SANQUAN_TRY_ASSIGN(const auto answer,
                           ledger_.get_current(api::ListMeters().limit(100).cursor(cursor)));
        for (const auto& meter : answer.meters()) {
            SANQUAN_TRY_ASSIGN(page.meters.emplace_back(), read_meter(meter));
        }
        page.next_cursor = answer.next_cursor();
        return page;
    }

    Result<MeterTerms> claim(const MeterTerms& meter, const MeterCount& count,
                             bool closes) override {
        auto after = send_claim(meter.id, count, closes);
        if (!after) {
            log_.warn(meter.asset, {after.error().code,
                                    "cannot claim " + meter.id + " yet: " + after.error().context});
        } else if (after->claimed < count.answered) {
            log_.warn(meter.asset,
                      {Code::kMeterClosed, fmt::format("{} calls of {} were not claimed in time",
                                                       count.answered - after->claimed, meter.id)});
        }
        return after;
    }

  private:
    [[nodiscard]] Result<MeterTerms> read_meter(const api::Meter& meter) const {
        wire::PublicKey key;
        if (!from_json(meter.key().json(), key)) {
            return fail(Code::kLedgerUnavailable, "the node's meter has no key");
        }
        const std::string asset = meter.asset();
        return MeterTerms{meter.id(),
                          asset,
                          meter.buyer(),
                          {static_cast<KeyAlgorithm>(key.algorithm()), key.key()},
                          meter.calls(),
                          meter.claimed(),
                          meter.offer().window(),
                          TimeMs{meter.until_ms()},
                          stage_named(meter.effective_status()),
                          has_served_api(folder_, asset)};
    }

    [[nodiscard]] bool is_as_reviewed(const api::Meter& meter, const std::string& name,
                                      const ServedRoute& route) const {
        const auto targets = meter.route_targets();
        if (!targets.contains(name) || targets.of(name) == route_fingerprint(route)) {
            return true;
        }
        log_.warn(meter.asset(), {Code::kRouteNotReviewed, name});
        return false;
    }

    // SECURITY: the seller's file may name more routes than this buyer's listing offers.
    [[nodiscard]] Result<ServedApi> offered_api(const AccessAnswer& access) const {
        const std::string asset = access.meter.asset();
        SANQUAN_TRY_ASSIGN(ServedApi api, load_served_api(folder_, asset, log_));
        auto known = std::exchange(api.routes, {});
        for (const auto& offered : access.meter.offer().routes()) {
            const auto route = known.find(offered.name());
            if (route != known.end() && route->second.method == offered.method() &&
                is_as_reviewed(access.meter, route->first, route->second)) {
                api.routes.insert(*route);
            }
        }
        return api;
    }

    // The end of a meter hides a freeze or a revocation, which must stop its stored answers too.
    Result<Code> refusal_of_licence(const std::string& grant, Code otherwise) {
        SANQUAN_TRY_ASSIGN(const auto answer,
                           ledger_.get_current(api::GetAccess().calls(true).grant(grant)));
        const Code code = find_code(answer.code()).value_or(Code::kRefusedByLedger);
        return code == Code::kOk || code == Code::kUseCountExceeded ? otherwise : code;
    }

    // It starts from the ledger's own count, because an earlier claim may have arrived after its timeout.
    Result<MeterTerms> send_claim(const std::string& id, const MeterCount& count, bool closes) {
        SANQUAN_TRY_ASSIGN(const auto answer, ledger_.get_current(api::GetMeter(id)));
        SANQUAN_TRY_ASSIGN(MeterTerms meter, read_meter(answer.meter()));
        std::vector<wire::Operation> operations;
        if (count.answered > meter.claimed) {
            wire::ClaimMeter& claim = *operations.emplace_back().mutable_claim_meter();
            claim.set_meter(id);
            claim.set_calls(count.answered);
            claim.set_total(count.total);
            claim.set_signature(count.signature);
        }
        if (closes) {
            wire::CloseMeter& close = *operations.emplace_back().mutable_close_meter();
            close.set_meter(id);
            close.set_all_claimed(true);
        }
        if (operations.empty() || meter.stage == MeterStage::kClosed) {
            return meter;
        }
        SANQUAN_TRY_ASSIGN(const auto transaction, ledger_.sign_all(std::move(operations)));
        SANQUAN_TRY_ASSIGN(const auto outcome, ledger_.submit(transaction));
        if (!outcome.accepted) {
            return fail(refusal_in(outcome), "transaction " + outcome.id.hex());
        }
        const std::uint64_t before = meter.claimed;
        meter.claimed = std::max(before, count.answered);
        meter.stage = closes ? MeterStage::kClosed : meter.stage;
        log_.record_claim(meter, meter.claimed - before);
        return meter;
    }

    std::filesystem::path folder_;
    LedgerLink& ledger_;
    ServiceLog& log_;
};

}  // namespace

Result<ServedApi> load_served_api(const std::filesystem::path& folder, const std::string& asset,
                                  ServiceLog& log) {
    const auto text = load_api_text(folder, asset);
    auto api = text ? open_api(folder, *text) : tl::unexpected(text.error());
    if (!api && api.error().code == Code::kBadApi) {
        log.warn(asset, api.error());
        return fail(Code::kApiNotServed);
    }
    return api;
}

std::unique_ptr<MeterLedger> make_node_meter_ledger(std::filesystem::path folder,
                                                    LedgerLink& ledger, ServiceLog& log) {
    return std::make_unique<NodeMeterLedger>(std::move(folder), ledger, log);
}

}  // namespace sanquan::seller
