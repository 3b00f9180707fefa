#include "ledger/model/weight.h"

#include <algorithm>
#include <array>

#include "ledger/base/limits.h"
#include "ledger/model/transaction.h"

namespace sanquan {
namespace {

// Keys whose possession is verified. A vote may be the one that enacts the admission of a node, with both its keys.
std::size_t keys_of(const wire::Operation& operation) {
    const wire::AdmitNode& admission = operation.submit_proposal().admit_node();
    const bool one =
        operation.has_add_key() || operation.has_add_node_key() || operation.has_replace_vote_key();
    return static_cast<std::size_t>(operation.register_organisation().keys_size()) +
           static_cast<std::size_t>(operation.claim_organisation().keys_size()) + (one ? 1 : 0) +
           (admission.has_tls_key() ? 1 : 0) + (admission.has_vote_key() ? 1 : 0) +
           (operation.has_cast_vote() ? 2 : 0);
}

// What an operation costs besides its keys, in operations: those that read many records, or large ones, count for more. An
// exclusive grant is held against up to kExclusiveScanGrantsMax grants and what they rest on; the others walk all sources of an
// asset and their grants, all grants of a holder or all mandates of a party, or read a draft, a proposal or validator sets.
constexpr std::size_t kExclusiveGrantWeight = 64;
constexpr std::size_t kWalkWeight = 16;
// Each licence is ordered, delivered, accepted and settled, first on trial and then for good.
constexpr std::size_t kSignAgreementWeight = 2 * kAgreementLicencesMax * 4 * kWalkWeight;
static_assert(kSignAgreementWeight > kDraftWeightMax, "inside a draft, its ids would collide");

// Whether the listing becomes open to orders, for which its asset must be tradable.
bool opens(const wire::ChangeListing& operation) {
    return operation.change() == wire::APPROVE || operation.change() == wire::UNPAUSE;
}

constexpr auto kAlwaysWalks = std::to_array<wire::Operation::KindCase>(
    {wire::Operation::kGrantRight,        wire::Operation::kProcessAsset,
     wire::Operation::kReviewGrading,     wire::Operation::kDeclareStageNotNeeded,
     wire::Operation::kCreateListing,     wire::Operation::kPlaceOrder,
     wire::Operation::kDeliver,           wire::Operation::kSettleOrder,
     wire::Operation::kCancelOrder,       wire::Operation::kResolveComplaint,
     wire::Operation::kRecordApplication, wire::Operation::kGrantMandate,
     wire::Operation::kCancelDraft,       wire::Operation::kCastVote,
     wire::Operation::kRevokeRight,       wire::Operation::kRatifyFreeze,
     wire::Operation::kEndStatement,      wire::Operation::kSetChannel,
     wire::Operation::kReviseDataset,     wire::Operation::kSeparateAsset});

bool walks(const wire::Operation& operation) {
    if (std::find(kAlwaysWalks.begin(), kAlwaysWalks.end(), operation.kind_case()) !=
        kAlwaysWalks.end()) {
        return true;
    }
    if (operation.has_license_asset()) {  // without a grant, all of the holder's are looked at
        return operation.license_asset().grant().empty();
    }
    const wire::SubmitProposal& proposal = operation.submit_proposal();
    return operation.has_record_use() || operation.amend_asset().has_source() ||
           proposal.has_remove_node() || proposal.has_set_rule_row() ||
           proposal.has_set_validators() ||
           (operation.has_change_listing() && opens(operation.change_listing()));
}

std::size_t reads_of(const wire::Operation& operation) {
    if (operation.has_grant_right() && operation.grant_right().exclusive()) {
        return kExclusiveGrantWeight;
    }
    if (operation.has_transfer_shares()) {  // a licence is judged like an order, on a second asset
        return kWalkWeight * (operation.transfer_shares().has_licence() ? 3 : 1);
    }
    if (operation.has_sign_agreement()) {
        return kSignAgreementWeight;
    }
    if (operation.has_propose_agreement() || operation.has_change_agreement() ||
        operation.has_share_revenue() || operation.has_make_counter_entry()) {
        return kAgreementLicencesMax * kWalkWeight;
    }
    // It walks its signer's grants and rewrites its lists. Each value and addressee is looked up too.
    if (operation.has_make_statement()) {
        const wire::MakeStatement& statement = operation.make_statement();
        return 2 * kWalkWeight + static_cast<std::size_t>(statement.values_size()) +
               static_cast<std::size_t>(statement.addressees_size());
    }
    if (operation.has_sign_draft()) {
        return 1 + 2 * kDraftWeightMax;
    }
    // The output's licence is held against that of every input, each operand against each.
    if (operation.has_aggregate_assets()) {
        const auto inputs = static_cast<std::size_t>(operation.aggregate_assets().inputs_size());
        return kWalkWeight *
               std::clamp(inputs, std::size_t{1}, std::size_t{limits::kAggregationInputsMax});
    }
    return walks(operation) ? kWalkWeight : 1;
}

}  // namespace

std::size_t weight_of(const wire::Operation& operation) {
    const std::size_t signatures = operation.make_statement().form() == "equivocation" ? 2 : 0;
    return reads_of(operation) + limits::kKeyWeight * (keys_of(operation) + signatures);
}

std::size_t weight_of(const wire::TransactionBody& body) {
    std::size_t weight = 0;
    for (const auto& operation : body.operations()) {
        weight += weight_of(operation);
    }
    return weight;
}

}  // namespace sanquan
