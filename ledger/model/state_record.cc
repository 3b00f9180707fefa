#include "ledger/model/state_record.h"

#include <algorithm>
#include <iterator>

#include "ledger/base/limits.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_content.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/state_right.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan {
namespace {

using google::protobuf::Message;

template <typename Record>
std::unique_ptr<Message> make() {
    return std::make_unique<Record>();
}

struct RecordType {
    std::string_view word;
    std::unique_ptr<Message> (*make)();
    RulesVersion since;
};

constexpr RecordType kTypes[] = {
    {"acceptance", &make<wire::AcceptanceRecord>, 2},
    {"agreement", &make<wire::AgreementRecord>, 2},
    {"application", &make<wire::ApplicationRecord>, 1},
    {"asset", &make<wire::AssetRecord>, 1},
    {"asset-serial", &make<wire::AssetSerialRecord>, 1},
    {"balance", &make<wire::BalanceRecord>, 1},
    {"batches", &make<wire::BatchesRecord>, 3},
    {"bid", &make<wire::BidRecord>, 1},
    {"call-offer", &make<wire::CallOffer>, 3},
    {"channel", &make<wire::ChannelRecord>, 2},
    {"collected", &make<wire::CollectedRecord>, 3},
    {"collection", &make<wire::CollectionRecord>, 2},
    {"complaint-time", &make<wire::ComplaintTimeRecord>, 3},
    {"content-ties", &make<wire::ContentTiesRecord>, 3},
    {"contribution", &make<wire::ContributionRecord>, 2},
    {"copy-permit", &make<wire::CopyPermitRecord>, 3},
    {"currency", &make<wire::CurrencyRecord>, 1},
    {"dataset", &make<wire::DatasetRecord>, 1},
    {"dataset-details", &make<wire::DatasetDetailsRecord>, 2},
    {"dataset-id", &make<wire::DatasetIdRecord>, 1},
    {"dataset-revision", &make<wire::DatasetRevisionRecord>, 2},
    {"dataset-separation", &make<wire::SeparationRecord>, 3},
    {"delivery-key", &make<wire::KeyRecord>, 3},
    {"delivery-keys", &make<wire::DeliveryKeysRecord>, 3},
    {"derivation", &make<wire::DerivationRecord>, 1},
    {"digest", &make<wire::DatasetIdRecord>, 2},
    {"digest-holders", &make<wire::ContentHoldersRecord>, 3},
    {"digest-verdicts", &make<wire::ContentVerdictsRecord>, 2},
    {"dismissals", &make<wire::DismissalsRecord>, 2},
    {"dispute", &make<wire::DisputeRecord>, 2},
    {"downgrade", &make<wire::DowngradeRecord>, 2},
    {"draft", &make<wire::DraftRecord>, 1},
    {"epoch", &make<wire::EpochRecord>, 1},
    {"epochs", &make<wire::EpochsRecord>, 1},
    {"escrow", &make<wire::EscrowRecord>, 1},
    {"former-periods", &make<wire::FormerPeriodsRecord>, 3},
    {"franchise", &make<wire::FranchiseRecord>, 1},
    {"franchise-end", &make<wire::FranchiseEndRecord>, 3},
    {"freeze", &make<wire::FreezeRecord>, 1},
    {"governance", &make<wire::GovernanceRecord>, 1},
    {"grant", &make<wire::GrantRecord>, 1},
    {"grant-pledge", &make<wire::PledgeRecord>, 3},
    {"grant-revision", &make<wire::RevisionRecord>, 2},
    {"grant-seller", &make<wire::SellerRecord>, 3},
    {"grant-source", &make<wire::SourceRecord>, 3},
    {"grants", &make<wire::GrantIndexRecord>, 1},
    {"holds", &make<wire::HoldsRecord>, 3},
    {"in-kind", &make<wire::ReferenceRecord>, 2},
    {"key", &make<wire::KeyRecord>, 1},
    {"listing", &make<wire::ListingRecord>, 1},
    {"mandate", &make<wire::MandateRecord>, 1},
    {"mandate-totals", &make<wire::MandateTotalsRecord>, 2},
    {"mandates", &make<wire::MandateIndexRecord>, 1},
    {"meter", &make<wire::MeterRecord>, 3},
    {"meter-of", &make<wire::ReferenceRecord>, 3},
    {"negotiation", &make<wire::NegotiationRecord>, 1},
    {"network", &make<wire::NetworkRecord>, 1},
    {"node", &make<wire::NodeRecord>, 1},
    {"node-key", &make<wire::ReferenceRecord>, 1},
    {"nodes", &make<wire::NodesRecord>, 1},
    {"not-needed", &make<wire::NotNeededRecord>, 1},
    {"objection", &make<wire::ObjectionRecord>, 1},
    {"offers", &make<wire::OffersRecord>, 2},
    {"officer-named", &make<wire::NamedOfficerRecord>, 3},
    {"order", &make<wire::OrderRecord>, 1},
    {"order-agreement", &make<wire::ReferenceRecord>, 2},
    {"order-negotiation", &make<wire::ReferenceRecord>, 2},
    {"order-processing", &make<wire::ReferenceRecord>, 3},
    {"organisation", &make<wire::OrganisationRecord>, 1},
    {"parameter", &make<wire::ParameterRecord>, 1},
    {"pilot", &make<wire::PilotRecord>, 3},
    {"processing", &make<wire::ProcessingRecord>, 1},
    {"processing-tracked", &make<wire::ReferenceRecord>, 3},
    {"proposal", &make<wire::ProposalRecord>, 1},
    {"quota", &make<wire::QuotaRecord>, 2},
    {"quota-open", &make<wire::OpenItemsRecord>, 2},
    {"reference", &make<wire::ReferenceRecord>, 1},
    {"region", &make<wire::RegionRecord>, 1},
    {"reserved-uses", &make<wire::ReservedUsesRecord>, 3},
    {"revenue", &make<wire::RevenueTermsRecord>, 2},
    {"review", &make<wire::ReviewRecord>, 1},
    {"right", &make<wire::HolderRecord>, 1},
    {"role", &make<wire::RoleRecord>, 1},
    {"rule", &make<wire::RuleRowRecord>, 2},
    {"rule-index", &make<wire::RuleIndexRecord>, 2},
    {"sealed-order", &make<wire::SealedOrderRecord>, 3},
    {"sector", &make<wire::SectorRecord>, 1},
    {"service", &make<wire::ServiceRecord>, 3},
    {"statement", &make<wire::StatementRecord>, 2},
    {"statement-due", &make<wire::StatementLinkRecord>, 2},
    {"statement-of", &make<wire::StatementLinkRecord>, 2},
    {"statement-sum", &make<wire::YearlySumRecord>, 2},
    {"statements", &make<wire::StatementIndexRecord>, 2},
    {"stakes", &make<wire::StakesRecord>, 2},
    {"stop-case", &make<wire::StopCaseRecord>, 3},
    {"stop-watch", &make<wire::StopWatchRecord>, 3},
    {"stops", &make<wire::StopsRecord>, 2},
    {"supply", &make<wire::SupplyRecord>, 1},
    {"tender", &make<wire::TenderRecord>, 1},
    {"trades", &make<wire::TradesRecord>, 3},
    {"unconfirmed", &make<wire::UnconfirmedRecord>, 2},
    {"use", &make<wire::UsageRecord>, 1},
    {"voucher", &make<wire::VoucherRecord>, 1},
    {"was-public", &make<wire::WasPublicRecord>, 3},
};

const RecordType* record_type(ByteView key) {
    const auto word = key.substr(0, key.find('/'));
    const auto* type = std::find_if(std::begin(kTypes), std::end(kTypes),
                                    [&](const RecordType& one) { return one.word == word; });
    return type == std::end(kTypes) ? nullptr : type;
}

}  // namespace

bool has_table(RulesVersion rules, ByteView key) {
    const auto* type = record_type(key);
    return type != nullptr && type->since <= rules;
}

std::unique_ptr<Message> decode_record(ByteView key, ByteView value) {
    const auto* type = record_type(key);
    if (type == nullptr) {
        return nullptr;
    }
    auto record = type->make();
    const bool fits = decode_canonical(value, limits::kStateValueBytesMax, *record).has_value();
    return fits ? std::move(record) : nullptr;
}

}  // namespace sanquan
