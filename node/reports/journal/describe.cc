#include "node/reports/journal/describe.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <initializer_list>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/market/meters/meters.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/visit_message.h"
#include "node/reports/journal/bank_rows.h"

namespace sanquan::journal {
namespace {

using contracts::load;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// BOUND: no rule has limited what a refused operation says.
constexpr std::size_t kRowTextBytesMax = 128;
constexpr std::size_t kOthersMax = 128;

void clip(std::string& text) {
    std::size_t end = std::min(text.size(), kRowTextBytesMax);
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
        --end;
    }
    text.resize(end);
}

bool is_named(const FieldDescriptor& field, std::initializer_list<std::string_view> names) {
    return std::ranges::find(names, field.name()) != names.end();
}

void set_money(Row& row, const wire::Money& money) {
    const auto amount = Amount::decode(money.amount());
    if (amount && !money.currency().empty()) {
        row.currency = money.currency();
        row.amount = *amount;
    }
}

void add_detail(Row& row, const std::string& word) {
    row.detail.append(row.detail.empty() ? "" : " ").append(word);
}

void add_named_parties(const Message& message, Row& row) {
    const auto& reflection = *message.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(message, &fields);
    for (const FieldDescriptor* field : fields) {
        const bool is_list = field->is_repeated();
        const int count = is_list ? reflection.FieldSize(message, field) : 1;
        const bool is_party =
            field->type() == FieldDescriptor::TYPE_STRING &&
            is_named(*field, {"organisation", "id", "to", "from", "holder", "buyer", "seller",
                              "broker", "exchange", "winner", "objector", "signers", "lead",
                              "operator", "responsible_officer", "company", "customer"});
        for (int i = 0; i < count; ++i) {
            if (is_party) {
                add_party(row, is_list ? reflection.GetRepeatedString(message, field, i)
                                       : reflection.GetString(message, field));
            } else if (field->type() == FieldDescriptor::TYPE_MESSAGE) {
                add_named_parties(is_list ? reflection.GetRepeatedMessage(message, field, i)
                                          : reflection.GetMessage(message, field),
                                  row);
            }
        }
    }
}

void read_text(const FieldDescriptor& field, std::string value, Row& row) {
    if (field.name() == "asset") {
        row.asset = std::move(value);
    } else if (field.name() == "sector") {
        row.sector = std::move(value);
    } else if (field.name() == "holder") {
        row.buyer = std::move(value);
    } else if (is_named(field, {"reference", "client_reference"})) {
        row.reference = std::move(value);
    } else if (row.subject.empty() &&
               is_named(field, {"order", "listing", "negotiation", "grant", "draft", "proposal",
                                "tender", "mandate", "subject", "agreement", "meter"})) {
        row.subject = std::move(value);
    }
}

// Operations give the same name to the same thing, so one reader serves them all.
void read_fields(const Message& message, Row& row) {
    const auto& reflection = *message.GetReflection();
    for (int i = 0; i < message.GetDescriptor()->field_count(); ++i) {
        const FieldDescriptor* field = message.GetDescriptor()->field(i);
        if (field->is_repeated()) {
            continue;
        }
        if (field->type() == FieldDescriptor::TYPE_STRING) {
            read_text(*field, reflection.GetString(message, field), row);
        } else if (field->type() == FieldDescriptor::TYPE_ENUM) {
            const auto* value =
                field->enum_type()->FindValueByNumber(reflection.GetEnumValue(message, field));
            if (value != nullptr && value->number() != 0) {
                add_detail(row, value->name());
            }
        } else if (is_named(*field, {"passed", "upheld"})) {
            add_detail(row, (reflection.GetBool(message, field) ? "" : "not ") + field->name());
        } else if (field->name() == "approve") {
            add_detail(row, reflection.GetBool(message, field) ? "for" : "against");
        } else if (is_named(*field, {"valid_until_ms", "expires_ms", "voting_ends_ms"})) {
            row.until.value = reflection.GetUInt64(message, field);
        } else if (field->message_type() == wire::Money::descriptor() &&
                   is_named(*field, {"price", "money", "paid"})) {
            set_money(row, static_cast<const wire::Money&>(reflection.GetMessage(message, field)));
        }
    }
}

template <typename Record>
Record record_at(const ReadView& state, const Bytes& key) {
    return load<Record>(state, key).value_or(Record());
}

std::string text_field(const Message& message, const std::string& name) {
    const FieldDescriptor* field = message.GetDescriptor()->FindFieldByName(name);
    return field == nullptr ? std::string() : message.GetReflection()->GetString(message, field);
}

void read_order(const wire::OrderRecord& order, Row& row) {
    row.subject = order.id();
    row.asset = order.asset();
    row.seller = order.seller();
    row.buyer = order.buyer();
    set_money(row, order.price());
    add_party(row, order.exchange());
    if (row.kind == Kind::kSettlement && contracts::sells_ownership(order)) {
        row.kind = Kind::kSale;
    } else if (row.kind == Kind::kSettlement && order.has_price() && order.paid().empty()) {
        // A deposit counts as turnover when it is paid out, and its rest may still go back.
        row.amount.reset();
        row.detail = "DEPOSIT";
    } else if (row.kind == Kind::kRefund && order.status() == wire::COMPLAINED) {
        row.kind = Kind::kComplaint;  // the decision waits for an appeal
    }
}

// For these, read_fields and the reader of their kind find every party and sum. Any other needs read_particulars.
using WithoutParticulars = Messages<
    wire::RegisterOrganisation, wire::ClaimOrganisation, wire::ConfirmOrganisation, wire::AddKey,
    wire::RevokeKey, wire::AddDeliveryKey, wire::AddTeamKey, wire::ChangeTeamKey,
    wire::SetThreshold, wire::GrantRole, wire::RevokeRole, wire::ApprovePilotSector,
    wire::GrantMandate, wire::RevokeMandate, wire::IssueMoney, wire::RedeemMoney, wire::OpenCustody,
    wire::BookLine, wire::ResolveLine, wire::RegisterAccount, wire::RequestPayout,
    wire::FilePayouts, wire::EndPayout, wire::CloseBankDay, wire::CorrectCredit, wire::SetVat,
    wire::RecordInvoice, wire::VoidInvoice, wire::OpenTender, wire::SubmitBid, wire::RevealBid,
    wire::AwardTender, wire::CancelTender, wire::SubmitProposal, wire::CastVote, wire::AddNodeKey,
    wire::RevokeNodeKey, wire::ReplaceVoteKey, wire::RestartLedger, wire::ReportReadiness,
    wire::ChangeNodeAddress, wire::GrantRight, wire::RevokeRight, wire::RecordUse,
    wire::RegisterAsset, wire::ObjectToAsset, wire::ResolveObjection, wire::AppealObjection,
    wire::CertifyAsset, wire::ReviewGrading, wire::ChangeAssetStatus, wire::AmendAsset,
    wire::ReviseDataset, wire::SeparateAsset, wire::RecordReview, wire::Freeze, wire::LiftFreeze,
    wire::RatifyFreeze, wire::AppealStop, wire::DecideStop, wire::LicenseAsset,
    wire::AggregateAssets, wire::ProcessAsset, wire::DeclareStageNotNeeded, wire::CreateListing,
    wire::ChangeListing, wire::Negotiate, wire::RecordCollection, wire::PublishService,
    wire::Deliver, wire::AcceptDelivery, wire::Complain, wire::ResolveComplaint,
    wire::WithdrawComplaint, wire::ReferComplaint, wire::SettleDeposit, wire::CancelOrder,
    wire::SettleOrder, wire::RecordApplication, wire::IssueVoucher, wire::TradeOwnership,
    wire::OrderOwnership, wire::TransferShares, wire::SetChannel, wire::OfferHosting,
    wire::HostAsset, wire::EndHosting, wire::MakePrivateOffer, wire::OpenMeter, wire::ClaimMeter,
    wire::CloseMeter, wire::ConfirmCopy, wire::ReleaseKey, wire::ProveBadChunk, wire::MakeStatement,
    wire::EndStatement, wire::ProposeAgreement, wire::SignAgreement, wire::ChangeAgreement,
    wire::ShareRevenue, wire::MakeCounterEntry, wire::SubmitDraft, wire::SignDraft,
    wire::CancelDraft, wire::KeepCommitments, wire::RenameOrganisation, wire::SettleDebt>;

void read_particulars(const wire::RefundOrder& refund, Row& row) {
    set_money(row, refund.money());
    row.detail = "BY_SELLER";
}
void read_particulars(const wire::ChangeEdition& change, Row& row) {
    add_detail(row, std::to_string(change.edition()));
}
void read_particulars(const wire::ChangeSeries& change, Row& row) {
    add_party(row, change.publisher());
}
void read_particulars(const wire::ReportDelivery& report, Row& row) {
    add_detail(row, report.failing() ? "UNDELIVERABLE" : "DELIVERABLE");
}
void read_particulars(const wire::PlaceOrder& order, Row& row) {
    if (!order.renews().empty()) {
        add_detail(row, "RENEWS " + order.renews());
    }
}

void read_record(const Message& terms, const ReadView& state, Row& row) {
    const std::string order = row.kind == Kind::kOrder ? row.subject : text_field(terms, "order");
    if (!order.empty()) {
        read_order(record_at<wire::OrderRecord>(state, keys::order(order)), row);
        if (row.kind == Kind::kComplaint) {  // about a deposit, only its rest is at stake
            set_money(row, record_at<wire::DisputeRecord>(state, keys::dispute(order)).price());
        }
    } else if (row.kind == Kind::kListing) {
        const auto listing = record_at<wire::ListingRecord>(state, keys::listing(row.subject));
        row.asset = listing.terms().asset();
        row.seller = listing.seller();
        add_party(row, listing.terms().exchange());
    } else if (row.kind == Kind::kNegotiation) {
        const auto talks =
            record_at<wire::NegotiationRecord>(state, keys::negotiation(row.subject));
        row.asset =
            record_at<wire::ListingRecord>(state, keys::listing(talks.listing())).terms().asset();
        row.seller = talks.provider();
        row.buyer = talks.consumer();
    } else if (row.kind == Kind::kGrant || row.kind == Kind::kGrantEnd || row.kind == Kind::kUse ||
               row.kind == Kind::kPaidUse) {
        const auto grant = record_at<wire::GrantRecord>(state, keys::grant(row.subject));
        row.asset = grant.asset();
        row.seller = grant.grantor();
        row.buyer = grant.holder();
    } else if (row.kind == Kind::kDraft) {
        const auto draft = record_at<wire::DraftRecord>(state, keys::draft(row.subject));
        add_party(row, draft.submitter());
        add_named_parties(contracts::terms_of(draft), row);
    }
}

void read_agreement(const wire::Operation& operation, const ReadView& state, Row& row) {
    const auto agreement = contracts::find_agreement(state, row.subject).record;
    const wire::AgreedLicence* licence = contracts::cooperation_of(agreement);
    if (operation.has_share_revenue() && licence != nullptr) {
        const wire::Money& revenue = operation.share_revenue().revenue();
        row.asset = licence->asset();
        row.seller = licence->seller();
        row.buyer = licence->holder();
        row.currency = revenue.currency();
        row.amount =
            contracts::amount_of(revenue).share_rounded_up(licence->revenue_basis_points());
    }
    add_party(row, agreement.proposer());
    add_party(row, agreement.counterparty());
}

wire::MeterRecord read_meter(const ReadView& state, Row& row) {
    auto meter = record_at<wire::MeterRecord>(state, keys::meter(row.subject));
    row.asset = meter.asset();
    row.seller = meter.seller();
    row.buyer = meter.buyer();
    return meter;
}

// The amount is what entered or left the escrow.
void read_opening_or_closing(const wire::Operation& operation, const ReadView& state, Row& row) {
    const wire::MeterRecord meter = read_meter(state, row);
    const bool is_closed = meter.status() == wire::METER_CLOSED;
    row.until.value = is_closed ? 0 : meter.until_ms();
    if (operation.has_open_meter()) {
        row.detail = "OPEN";
    } else {
        row.detail = is_closed ? "CLOSED" : "ENDED";
    }
    if (operation.has_open_meter() || is_closed) {
        set_money(row, contracts::make_money(meter.deposit().currency(),
                                             contracts::rest_of_deposit(meter)));
    }
}

// A claim is a use of the licence, and has its meter as the reference. RunningTotals adds the figures.
void read_claim(const ReadView& state, Row& row) {
    const wire::MeterRecord meter = read_meter(state, row);
    row.subject = meter.grant();
    row.reference = meter.id();
}

// SECURITY: anybody can name any record in a refused operation, so its row tells the sender nothing new.
std::string asset_known_to_sender(const ReadView& state, const Row& row) {
    if (const auto listing = load<wire::ListingRecord>(state, keys::listing(row.subject))) {
        return listing->terms().asset();
    }
    if (const auto order = load<wire::OrderRecord>(state, keys::order(row.subject))) {
        const bool is_party = row.sender == order->buyer() || row.sender == order->seller() ||
                              row.sender == order->exchange();
        return is_party ? order->asset() : std::string();
    }
    const auto grant = record_at<wire::GrantRecord>(state, keys::grant(row.subject));
    return row.sender == grant.holder() || row.sender == grant.grantor() ? grant.asset()
                                                                         : std::string();
}

// A freeze names its subject by a key: "asset/CODE", "organisation/ID". An appeal may name "review/CODE/KIND".
void read_frozen(Row& row) {
    const std::string rest = row.subject.substr(row.subject.find('/') + 1);
    const std::string id = row.subject.starts_with("review/") ? rest.substr(0, rest.find('/'))
                                                              : rest.substr(rest.rfind('/') + 1);
    if (row.subject == keys::organisation(id)) {
        add_party(row, id);
    } else if (parse_asset_code(id)) {
        row.asset = id;
    }
}

void read_attestation(const ReadView& state, Row& row) {
    const auto statement = record_at<wire::StatementRecord>(state, keys::statement(row.subject));
    const wire::MakeStatement& terms = statement.terms();
    row.detail = terms.negative() ? terms.form() + " negative" : terms.form();
    row.sector = statement.sector();
    row.until.value = terms.valid_until_ms();
    const std::string id = terms.subject().substr(terms.subject().find('/') + 1);
    if (terms.subject() == keys::asset(id)) {
        row.asset = id;
    } else if (terms.subject() == keys::organisation(id)) {
        add_party(row, id);
    }
    add_party(row, statement.signer());
    add_party(row, statement.asker());
    for (const std::string& addressee : terms.addressees()) {
        add_party(row, addressee);
    }
}

bool undoes_correction(const wire::Operation& operation, const Row& row) {
    return !row.movements.empty() &&
           operation.decide_stop().subject().find("correction/") != std::string::npos;
}

void describe_any(const wire::Operation& operation, const ReadView& state, Row& row) {
    const FieldDescriptor* field =
        wire::Operation::descriptor()->FindFieldByNumber(operation.kind_case());
    if (field == nullptr) {
        return;
    }
    const Message& terms = wire::Operation::GetReflection()->GetMessage(operation, field);
    row.operation = field->name();
    read_fields(terms, row);
    if (row.kind == Kind::kRegistration || row.kind == Kind::kDerivation) {
        row.asset = row.subject;
        row.detail = operation.register_asset().owners_size() > 1 ? kCoOwned : "";
        for (const auto& input : operation.aggregate_assets().inputs()) {
            row.sources.push_back(input.asset());
        }
    } else if (row.kind == Kind::kShares) {
        row.seller = operation.transfer_shares().seller();
        row.buyer = operation.transfer_shares().buyer();
        row.detail = std::to_string(operation.transfer_shares().basis_points()) + "/10000";
    } else if (row.kind == Kind::kMeter) {
        read_opening_or_closing(operation, state, row);
    } else if (row.kind == Kind::kPaidUse && operation.has_claim_meter()) {
        read_claim(state, row);
    } else if (row.kind == Kind::kBank || undoes_correction(operation, row)) {
        describe_banking(operation, state, row);
    } else if (row.kind == Kind::kFreeze) {
        read_frozen(row);
    } else if (row.kind == Kind::kAttestation) {
        read_attestation(state, row);
    } else if (row.kind == Kind::kAgreement || row.kind == Kind::kCounterEntry ||
               (row.kind == Kind::kPaidUse && operation.has_share_revenue())) {
        read_agreement(operation, state, row);
    } else if (row.kind != Kind::kRefusal) {
        read_record(terms, state, row);
    } else if (row.asset.empty() && !row.subject.empty()) {
        row.asset = asset_known_to_sender(state, row);
    }
    if (row.kind != Kind::kRefusal) {
        visit_message<WithoutParticulars>(operation, /*otherwise=*/false, [&](const auto& message) {
            read_particulars(message, row);
            return true;
        });
    }
    add_named_parties(terms, row);
}

// Markets send sales by the million, so sales do without reflection.
void describe_sale(const wire::TradeOwnership& sale, Row& row) {
    row.operation = "trade_ownership";
    row.asset = sale.asset();
    row.seller = sale.seller();
    row.buyer = sale.buyer();
    row.reference = sale.client_reference();
    set_money(row, sale.price());
}

}  // namespace

void add_party(Row& row, const std::string& party) {
    if (row.others.size() < kOthersMax && !row.names(party) && check_organisation_id(party)) {
        row.others.insert(std::ranges::upper_bound(row.others, party), party);
    }
}

void describe(const wire::Operation& operation, const ReadView& state, Row& row) {
    row.kind = row.code == Code::kOk ? kind_of(operation) : Kind::kRefusal;
    if (operation.has_trade_ownership()) {
        describe_sale(operation.trade_ownership(), row);
    } else {
        describe_any(operation, state, row);
    }
    if (row.subject == row.asset) {
        row.subject.clear();
    }
    if (row.kind == Kind::kRefusal) {
        for (std::string* text : {&row.subject, &row.asset, &row.sector, &row.seller, &row.buyer,
                                  &row.currency, &row.reference}) {
            clip(*text);
            std::ranges::replace(*text, '\0', ' ');  // databases refuse it in text
        }
    }
    if (!row.asset.empty() && (row.kind != Kind::kRefusal || parse_asset_code(row.asset))) {
        row.sector = sector_of(row.asset);
    }
}

}  // namespace sanquan::journal
