// CertifyAsset 确权: after the notice, without open objections, the sector's authority issues the
// certificate, and renews it before or after it has run out.
//
// A renewed asset keeps its code, its owners and all rights on it, which rest while there is no
// certificate. It asks for no objection and no negative review; a positive one that has ended is asked
// for by what needs it, the next trade.
#include "contracts/assets/dataset_names.h"
#include "contracts/assets/office_limits.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rules.h"
#include "contracts/rights/as_seen.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

Verdict check_first(const wire::AssetRecord& asset, const Context& context) {
    if (asset.status() != wire::ASSET_PUBLIC_NOTICE) {
        return refuse(Code::kAssetStatus, {fact("status", name_of(asset.status()))},
                      {fact("status", name_of(wire::ASSET_PUBLIC_NOTICE))});
    }
    return context.time.value >= asset.notice_ends_ms()
               ? kPass
               : refuse(Code::kNoticeOpen, {fact("now", context.time)},
                        {fact("not_before", TimeMs{asset.notice_ends_ms()})});
}

}  // namespace

Verdict CertifyAssetContract::preflight(const Operation& /*operation*/,
                                        const Context& /*context*/) {
    return kPass;
}

Verdict CertifyAssetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const std::string& code = stage.operation.asset();
    SANQUAN_TRY_PASS(require_asset(view, code));
    const wire::AssetRecord asset = load_asset_now(view, stage.context, code);
    const TimeMs due{asset.certificate().empty() ? asset.notice_ends_ms()
                                                 : asset.certificate_until_ms()};
    if (!replaces_silent_office(view, stage.context, asset, due)) {
        SANQUAN_TRY_PASS(assessor(view, stage.context, code, asset));
    }
    SANQUAN_TRY_PASS(require_as_seen(view, stage.context.chain, code, stage.operation.seen()));
    if (asset.open_objections() > 0 && asset.status() == wire::ASSET_OBJECTED) {
        return refuse(Code::kObjectionOpen,
                      {fact("open_objections", std::uint64_t{asset.open_objections()})});
    }
    SANQUAN_TRY_PASS(is_certified(asset.status()) ? no_negative_review(code, asset)
                                                  : check_first(asset, stage.context));
    SANQUAN_TRY_PASS(check_name_uncertified(code, stage.context, view));
    return require_not_frozen(view, stage.context, keys::asset(code));
}

Outcome CertifyAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const std::string& code = stage.operation.asset();
    const auto term = parameter(overlay, stage.context, Parameter::kCertificateTermMs);
    wire::AssetRecord asset = load_asset_now(overlay, stage.context, code);
    if (!is_certified(asset.status())) {
        asset.set_status(wire::ASSET_CERTIFIED);
        award_name(code, stage.context, overlay);
    }
    // A code is never reused, so its own characters make a unique number; and nobody takes one of a demo for a real one.
    const bool demo = stage.context.chain.profile == ChainProfile::kDemo;
    asset.set_certificate((demo ? "C-DEMO-" : "C-") + code);
    asset.set_certificate_until_ms(stage.context.time.value + term);
    store(overlay, keys::asset(code), asset);
    return flag_same_content(overlay, stage.context,
                             {code,
                              {fact("certificate", asset.certificate()),
                               fact("valid_until", TimeMs{asset.certificate_until_ms()}),
                               fact("profile", demo ? "demo" : "production")}});
}

}  // namespace sanquan::contracts
