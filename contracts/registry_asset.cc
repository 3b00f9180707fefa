// The contracts of operations_asset.proto.
#include <array>

#include "contracts/assets/assets.h"
#include "contracts/assets/stages.h"
#include "contracts/registry.h"
#include "contracts/rights/rights.h"

namespace sanquan::contracts {
namespace {

using O = wire::Operation;

constexpr auto kAssetContracts = std::to_array<Registration>({
    registration<RegisterAssetContract, &O::register_asset>(O::kRegisterAsset),
    registration<ObjectToAssetContract, &O::object_to_asset>(O::kObjectToAsset),
    registration<ResolveObjectionContract, &O::resolve_objection>(O::kResolveObjection),
    registration<AppealObjectionContract, &O::appeal_objection>(O::kAppealObjection),
    registration<CertifyAssetContract, &O::certify_asset>(O::kCertifyAsset),
    registration<ReviewGradingContract, &O::review_grading>(O::kReviewGrading),
    registration<ChangeAssetStatusContract, &O::change_asset_status>(O::kChangeAssetStatus),
    registration<AmendAssetContract, &O::amend_asset>(O::kAmendAsset),
    registration<RecordReviewContract, &O::record_review>(O::kRecordReview),
    registration<GrantRightContract, &O::grant_right>(O::kGrantRight),
    registration<RevokeRightContract, &O::revoke_right>(O::kRevokeRight),
    registration<RecordUseContract, &O::record_use>(O::kRecordUse),
    registration<LicenseAssetContract, &O::license_asset>(O::kLicenseAsset),
    registration<AggregateAssetsContract, &O::aggregate_assets>(O::kAggregateAssets),
    registration<ProcessAssetContract, &O::process_asset>(O::kProcessAsset),
    registration<DeclareStageNotNeededContract, &O::declare_stage_not_needed>(
        O::kDeclareStageNotNeeded),
});

}  // namespace

std::span<const Registration> asset_contracts() { return kAssetContracts; }

}  // namespace sanquan::contracts
