#include "contracts/team/needed_powers.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/visit_message.h"

namespace sanquan::contracts {
namespace power {
namespace {

// SECURITY: any power in the row of these operations will do, whoever signs. Every other one needs an overload of Side::in.
using SameForEverySide = Messages<
    wire::RegisterOrganisation, wire::ConfirmOrganisation, wire::AddKey, wire::AddDeliveryKey,
    wire::AddTeamKey, wire::ChangeTeamKey, wire::KeepCommitments, wire::SetThreshold,
    wire::ApprovePilotSector, wire::GrantMandate, wire::RevokeMandate, wire::RequestPayout,
    wire::FilePayouts, wire::CloseBankDay, wire::CorrectCredit, wire::SetVat, wire::RecordInvoice,
    wire::VoidInvoice, wire::OpenTender, wire::SubmitBid, wire::RevealBid, wire::AwardTender,
    wire::CancelTender, wire::SubmitProposal, wire::CastVote, wire::AddNodeKey, wire::RevokeNodeKey,
    wire::ReplaceVoteKey, wire::RestartLedger, wire::ReportReadiness, wire::ChangeNodeAddress,
    wire::GrantRight, wire::RecordUse, wire::ObjectToAsset, wire::ResolveObjection,
    wire::AppealObjection, wire::CertifyAsset, wire::ReviewGrading, wire::AmendAsset,
    wire::RecordReview, wire::Freeze, wire::LiftFreeze, wire::RatifyFreeze, wire::DecideStop,
    wire::LicenseAsset, wire::AggregateAssets, wire::DeclareStageNotNeeded, wire::CreateListing,
    wire::PlaceOrder, wire::PublishService, wire::Deliver, wire::AcceptDelivery, wire::Complain,
    wire::WithdrawComplaint, wire::RecordApplication, wire::IssueVoucher, wire::TradeOwnership,
    wire::OrderOwnership, wire::TransferShares, wire::OfferHosting, wire::HostAsset,
    wire::ReportDelivery, wire::MakePrivateOffer, wire::RefundOrder, wire::OpenMeter,
    wire::ClaimMeter, wire::CloseMeter, wire::ConfirmCopy, wire::ReleaseKey, wire::ProveBadChunk,
    wire::ProposeAgreement, wire::SignAgreement, wire::ShareRevenue, wire::MakeCounterEntry,
    wire::SubmitDraft, wire::SignDraft, wire::CancelDraft>;

struct Side {
    const std::string& party;
    const std::string& sender;
    const ReadView& view;
    Height height;

    [[nodiscard]] bool counts_effects() const {
        return has(rules_at(view, height), Change::kKeysLimitedByEffects);
    }

    [[nodiscard]] bool owns(const std::string& code) const {
        const auto asset = peek<tables::Asset>(view, code);
        return asset && share_of(*asset, party) > 0;
    }

    // SECURITY: an office's clerk must not give keys, roles or money to the office itself.
    [[nodiscard]] Powers toward(const std::string& organisation) const {
        return (organisation.empty() ? sender : organisation) == party ? kAdminister : kDecide;
    }

    [[nodiscard]] Powers in_asset(const std::string& code) const {
        return owns(code) ? kSell : kDecide;
    }

    [[nodiscard]] Powers in_order(const std::string& id) const {
        const auto order = peek<tables::Order>(view, id);
        if (!order) {
            return kAll;
        }
        if (order->buyer() == party) {
            return kSpend;
        }
        return order->seller() == party ? kSell : in_asset(order->asset());
    }

    [[nodiscard]] Powers in(const wire::RegisterAsset& asset) const {
        const bool is_owner = std::ranges::any_of(
            asset.owners(), [&](const auto& owner) { return owner.organisation() == party; });
        return is_owner ? kSell : kDecide;
    }

    [[nodiscard]] Powers in(const wire::ChangeListing& change) const {
        if (change.change() == wire::APPROVE || change.change() == wire::REVOKE_LISTING) {
            return kDecide;
        }
        const auto listing = peek<tables::Listing>(view, change.listing());
        if (!listing) {
            return kAll;
        }
        return listing->seller() == party ? kSell : in_asset(listing->terms().asset());
    }

    [[nodiscard]] Powers in(const wire::Negotiate& step) const {
        const auto talks = peek<tables::Negotiation>(view, step.negotiation());
        return talks && talks->provider() == party ? kSell : kSpend;
    }

    [[nodiscard]] Powers in(const wire::RevokeRight& revocation) const {
        const auto grant = peek<tables::Grant>(view, revocation.grant());
        if (!grant) {
            return kAll;
        }
        if (grant->grantor() == party || owns(grant->asset())) {
            return kSell;
        }
        return toward(grant->holder());
    }

    // A seller describes the registered content as edition 1. Other content is a publication.
    [[nodiscard]] Powers in(const wire::RecordCollection& batch) const {
        const auto asset = peek<tables::Asset>(view, batch.asset());
        return asset && asset->content() != batch.content() ? kPublish : kAll;
    }

    [[nodiscard]] Powers in(const wire::ChangeAgreement& change) const {
        const auto agreement = peek<tables::Agreement>(view, change.agreement());
        return agreement ? toward(agreement->proposer()) & toward(agreement->counterparty()) : kAll;
    }

    [[nodiscard]] Powers in(const wire::MakeStatement& statement) const {
        // The bank's decision stands in the draft by which its customer signs a payout.
        return statement.form() == "account-decision" && party != sender
                   ? kPayout
                   : powers_for_form(statement.form(), view, height);
    }

    [[nodiscard]] Powers in(const wire::EndStatement& end) const {
        const auto statement = find_statement(view, end.statement());
        if (!statement) {
            return kAll;
        }
        return statement->signer() == party
                   ? powers_for_form(statement->terms().form(), view, height)
                   : in_asset(statement->asset());
    }

    // Processing prepares an asset for sale. After that stage, it publishes a correction.
    [[nodiscard]] Powers in(const wire::ProcessAsset& processing) const {
        const auto asset = peek<tables::Asset>(view, processing.asset());
        return asset && (asset->stage() >= wire::PROCESSED ||
                         (processing.has_edition() &&
                          has(rules_at(view, height), Change::kEntrusting)))
                   ? kPublish
                   : kAll;
    }

    // A side that signs a ruling concedes the case, and gives up its appeal.
    [[nodiscard]] Powers in(const wire::ResolveComplaint& ruling) const {
        return counts_effects() ? in_order(ruling.order()) : kAll;
    }

    [[nodiscard]] Powers in(const wire::ChangeSeries& step) const {
        // SECURITY: a publisher goes on publishing after the key that allowed it has gone.
        if (step.change() == wire::ALLOW_PUBLISHER) {
            return counts_effects() ? kAdminister : kSell;
        }
        if (step.change() == wire::SAY_NO_DATA && counts_effects()) {
            return kPublish;
        }
        return step.change() == wire::FORBID_PUBLISHER ? kSell : kDecide;
    }

    [[nodiscard]] Powers in(const wire::RenameOrganisation& change) const {
        return toward(change.id());
    }
    [[nodiscard]] Powers in(const wire::SettleDebt& debt) const {
        return toward(debt.member()) == kDecide ? kDecide : kPayout;
    }
    [[nodiscard]] Powers in(const wire::ClaimOrganisation& claim) const {
        return toward(claim.id());
    }
    [[nodiscard]] Powers in(const wire::RevokeKey& revocation) const {
        return toward(revocation.organisation());
    }
    [[nodiscard]] Powers in(const wire::GrantRole& grant) const {
        return toward(grant.organisation());
    }
    [[nodiscard]] Powers in(const wire::RevokeRole& revocation) const {
        return toward(revocation.organisation());
    }
    [[nodiscard]] Powers in(const wire::IssueMoney& issue) const { return toward(issue.to()); }
    [[nodiscard]] Powers in(const wire::RedeemMoney& payout) const {
        return payout.from() == party ? kPayout : kDecide;
    }
    // SECURITY: new details would send every member's deposits elsewhere.
    [[nodiscard]] Powers in(const wire::OpenCustody& terms) const {
        return exists<tables::Custody>(view, terms.currency(), sender) ? kAdminister : kDecide;
    }
    [[nodiscard]] Powers in(const wire::LineMeaning& meaning) const {
        return meaning.member() == party ? kAdminister : kDecide;
    }
    [[nodiscard]] Powers in(const wire::BookLine& line) const { return in(line.meaning()); }
    [[nodiscard]] Powers in(const wire::ResolveLine& line) const { return in(line.meaning()); }
    [[nodiscard]] Powers in(const wire::EndPayout& end) const {
        const auto payout = peek<tables::Payout>(view, end.payout());
        if (!payout) {
            return kAll;
        }
        if (payout->member() != party) {
            return kDecide;
        }
        return payout->bank() == party && payout->file() != 0 ? kAdminister : kPayout;
    }
    [[nodiscard]] Powers in(const wire::ChangeAssetStatus& step) const {
        return in_asset(step.asset());
    }
    [[nodiscard]] Powers in(const wire::SeparateAsset& step) const {
        return in_asset(step.asset());
    }
    [[nodiscard]] Powers in(const wire::ReviseDataset& step) const {
        return in_asset(step.asset());
    }
    [[nodiscard]] Powers in(const wire::SetChannel& step) const { return in_asset(step.asset()); }
    [[nodiscard]] Powers in(const wire::CancelOrder& step) const { return in_order(step.order()); }
    [[nodiscard]] Powers in(const wire::SettleOrder& step) const { return in_order(step.order()); }
    [[nodiscard]] Powers in(const wire::SettleDeposit& step) const {
        return in_order(step.order());
    }
    [[nodiscard]] Powers in(const wire::ReferComplaint& step) const {
        return in_order(step.order());
    }
    [[nodiscard]] Powers in(const wire::EndHosting& end) const {
        return toward(end.seller()) == kDecide ? kDecide : kSell;
    }

    static Powers in(const wire::AppealStop& appeal) {
        return appeal.subject().starts_with("revocation/correction/") ? kAll : kSpend | kSell;
    }
    static Powers in(const wire::RegisterAccount& change) {
        return change.account().empty() ? kPayout : kAdminister;
    }
    static Powers in(const wire::ChangeEdition& step) {
        return step.change() == wire::WITHDRAW_EDITION || step.change() == wire::APPEAL_EDITION
                   ? kPublish
                   : kDecide;
    }
};

}  // namespace
}  // namespace power

Powers needed_powers(const wire::Operation& operation, const std::string& party,
                     const std::string& sender, const ReadView& view, Height height) {
    const power::Side side{party, sender, view, height};
    // The table lists an arbiter's power, but the seller may send this decision too.
    const wire::ResolveComplaint& decision = operation.resolve_complaint();
    if (decision.refund() && party == sender && side.in_order(decision.order()) == power::kSell &&
        has(rules_at(view, height), Change::kSellersConcede)) {
        return power::kSell;
    }
    const Powers powers =
        listed_powers(operation) &
        visit_message<power::SameForEverySide>(
            operation, power::kAll, [&](const auto& message) { return side.in(message); });
    return powers == 0 ? power::kAdminister : powers;
}

}  // namespace sanquan::contracts
