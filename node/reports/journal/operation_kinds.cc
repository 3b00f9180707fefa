// The kind of row that each operation makes. An operation without a line here does not compile.
#include "node/reports/journal/describe.h"

namespace sanquan::journal {
namespace {

constexpr Kind kOfTradeOwnership = Kind::kSale;
constexpr Kind kOfTransferShares = Kind::kShares;
constexpr Kind kOfSetChannel = Kind::kAsset;
constexpr Kind kOfSettleOrder = Kind::kSettlement;
constexpr Kind kOfPlaceOrder = Kind::kOrder;
constexpr Kind kOfDeliver = Kind::kDelivery;
constexpr Kind kOfAcceptDelivery = Kind::kAcceptance;
constexpr Kind kOfResolveComplaint = Kind::kAcceptance;
constexpr Kind kOfComplain = Kind::kComplaint;
constexpr Kind kOfCancelOrder = Kind::kRefund;
constexpr Kind kOfRecordApplication = Kind::kApplication;
constexpr Kind kOfIssueVoucher = Kind::kVoucher;
constexpr Kind kOfCreateListing = Kind::kListing;
constexpr Kind kOfChangeListing = Kind::kListing;
constexpr Kind kOfNegotiate = Kind::kNegotiation;
constexpr Kind kOfProposeAgreement = Kind::kAgreement;
constexpr Kind kOfSignAgreement = Kind::kAgreement;
constexpr Kind kOfChangeAgreement = Kind::kAgreement;
constexpr Kind kOfShareRevenue = Kind::kPaidUse;
constexpr Kind kOfMakeCounterEntry = Kind::kCounterEntry;
constexpr Kind kOfIssueMoney = Kind::kIssue;
constexpr Kind kOfRedeemMoney = Kind::kRedemption;
constexpr Kind kOfGrantMandate = Kind::kMandate;
constexpr Kind kOfRevokeMandate = Kind::kMandate;
constexpr Kind kOfGrantRight = Kind::kGrant;
constexpr Kind kOfRevokeRight = Kind::kGrantEnd;
constexpr Kind kOfRecordUse = Kind::kUse;
constexpr Kind kOfRegisterAsset = Kind::kRegistration;
constexpr Kind kOfAggregateAssets = Kind::kDerivation;
constexpr Kind kOfCertifyAsset = Kind::kCertification;
constexpr Kind kOfObjectToAsset = Kind::kObjection;
constexpr Kind kOfResolveObjection = Kind::kObjection;
constexpr Kind kOfAppealObjection = Kind::kObjection;
constexpr Kind kOfRecordReview = Kind::kReview;
constexpr Kind kOfReviewGrading = Kind::kReview;
constexpr Kind kOfChangeAssetStatus = Kind::kAsset;
constexpr Kind kOfAmendAsset = Kind::kAsset;
constexpr Kind kOfReviseDataset = Kind::kAsset;
constexpr Kind kOfSeparateAsset = Kind::kAsset;
constexpr Kind kOfLicenseAsset = Kind::kAsset;
constexpr Kind kOfProcessAsset = Kind::kAsset;
constexpr Kind kOfDeclareStageNotNeeded = Kind::kAsset;
constexpr Kind kOfRecordCollection = Kind::kAsset;
constexpr Kind kOfMakeStatement = Kind::kAttestation;
constexpr Kind kOfEndStatement = Kind::kAttestation;
constexpr Kind kOfFreeze = Kind::kFreeze;
constexpr Kind kOfLiftFreeze = Kind::kFreeze;
constexpr Kind kOfRatifyFreeze = Kind::kFreeze;
constexpr Kind kOfOpenTender = Kind::kTender;
constexpr Kind kOfSubmitBid = Kind::kTender;
constexpr Kind kOfRevealBid = Kind::kTender;
constexpr Kind kOfAwardTender = Kind::kTender;
constexpr Kind kOfCancelTender = Kind::kTender;
constexpr Kind kOfSubmitProposal = Kind::kProposal;
constexpr Kind kOfCastVote = Kind::kVote;
constexpr Kind kOfSubmitDraft = Kind::kDraft;
constexpr Kind kOfSignDraft = Kind::kDraft;
constexpr Kind kOfCancelDraft = Kind::kDraft;
constexpr Kind kOfRegisterOrganisation = Kind::kOrganisation;
constexpr Kind kOfClaimOrganisation = Kind::kOrganisation;
constexpr Kind kOfConfirmOrganisation = Kind::kOrganisation;
constexpr Kind kOfAddKey = Kind::kOrganisation;
constexpr Kind kOfRevokeKey = Kind::kOrganisation;
constexpr Kind kOfSetThreshold = Kind::kOrganisation;
constexpr Kind kOfGrantRole = Kind::kOrganisation;
constexpr Kind kOfRevokeRole = Kind::kOrganisation;
constexpr Kind kOfApprovePilotSector = Kind::kNetwork;
constexpr Kind kOfAddNodeKey = Kind::kNetwork;
constexpr Kind kOfRevokeNodeKey = Kind::kNetwork;
constexpr Kind kOfReplaceVoteKey = Kind::kNetwork;
constexpr Kind kOfRestartLedger = Kind::kNetwork;
constexpr Kind kOfReportReadiness = Kind::kNetwork;
constexpr Kind kOfChangeNodeAddress = Kind::kNetwork;

}  // namespace

Kind kind_of(const wire::Operation& operation) {
    if (operation.record_use().has_paid()) {
        return Kind::kPaidUse;
    }
    if (operation.resolve_complaint().refund()) {
        return Kind::kRefund;
    }
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, rule, since) \
    case wire::Operation::k##Message:                  \
        return kOf##Message;
#include "contracts/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    return Kind::kRefusal;
}

}  // namespace sanquan::journal
