// CertifyAsset 确权: after the notice, without open objections, the sector's authority issues the
// certificate, and renews it before or after it has run out.
//
// A renewed asset keeps its code, its owners and all rights on it, which rest while there is no
// certificate. It asks for no objection and no negative review; a positive one that has ended is asked
// for by what needs it, the next trade.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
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
    const wire::AssetRecord asset = load_asset(view, code);
    SANQUAN_TRY_PASS(assessor(view, stage.context, code, asset));
    if (asset.open_objections() > 0 && asset.status() == wire::ASSET_OBJECTED) {
        return refuse(Code::kObjectionOpen,
                      {fact("open_objections", std::uint64_t{asset.open_objections()})});
    }
    SANQUAN_TRY_PASS(is_certified(asset.status()) ? no_negative_review(code, asset)
                                                  : check_first(asset, stage.context));
    return require_not_frozen(view, stage.context, keys::asset(code));
}

Outcome CertifyAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const std::string& code = stage.operation.asset();
    const auto term = parameter(overlay, stage.context, Parameter::kCertificateTermMs);
    wire::AssetRecord asset = load_asset(overlay, code);
    if (!is_certified(asset.status())) {
        asset.set_status(wire::ASSET_CERTIFIED);
    }
    // A code is never reused, so its own characters make a unique number; and nobody takes one of a demo for a real one.
    const bool demo = stage.context.chain.profile == ChainProfile::kDemo;
    asset.set_certificate((demo ? "C-DEMO-" : "C-") + code);
    asset.set_certificate_until_ms(stage.context.time.value + term);
    store(overlay, keys::asset(code), asset);
    return {code,
            {fact("certificate", asset.certificate()),
             fact("valid_until", TimeMs{asset.certificate_until_ms()}),
             fact("profile", demo ? "demo" : "production")}};
}

}  // namespace sanquan::contracts
