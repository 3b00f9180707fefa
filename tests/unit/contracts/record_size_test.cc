// Goal: nothing that members do grows a state record or key beyond what the state may hold, which
// would stop every node. Method: every field of every record is filled up to the bound that the
// contracts keep (a field without a bound here fails), and the bounds that hold for long lists are
// held against the contracts that keep them.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <map>
#include <memory>

#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/drafts/drafts.h"
#include "contracts/governance/nodes.h"
#include "contracts/money/mandate.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/hosting.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/team.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/block.h"
#include "ledger/model/dataset_rules.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::size_t kDigest = 32;
constexpr std::size_t kAmount = 16;
constexpr std::size_t kId = limits::kIdentifierBytesMax;
constexpr std::size_t kLongestName = limits::kNameBytesMax;
constexpr std::size_t kReference = limits::kReferenceBytesMax;

std::size_t largest_validator_set() {
    const std::string name(kId, 'n');
    const PublicKey key{KeyAlgorithm::kSm2, Bytes(65, 'k')};
    const LeadingGroup group =
        named_group({~0U, std::vector<GroupMember>(64, {name, ~0U, {key, key}})});
    SANQUAN_ASSERT(!group.members.empty());
    return encode_validator_set(
               {Epoch{~0ULL},
                std::vector<Validator>(limits::kValidatorsMax, {name, name, key, Digest()}), group})
        .size();
}

// Bytes of a text or of bytes, by field name, unless the message says otherwise.
const std::map<std::string, std::size_t> kBytes = {
    {"account", kDigest},
    {"account_name", kLongestName},
    {"account_number", kId},
    {"bank", kId},
    {"banks", kId},
    {"branch", kLongestName},
    {"correction", kId},
    {"corrections", kId},
    {"holidays", kId},
    {"workdays", kId},
    {"mark", kDigest},
    {"office", kId},
    {"payout", 18},
    {"payouts", 18},
    {"previous", kId},
    {"address", 261},  // node_address.cc
    {"admitted_by", kId},
    {"amount", kAmount},
    {"appealed_by", kId},
    {"approvals", kId},
    {"approved_by", kId},
    {"application", kId},
    {"asset", kId},
    {"assets", kId},
    {"BatchesOfDay.day", 10},
    {"broker", kId},
    {"CallRoute.name", 64},
    {"CallRoute.method", 4},
    {"CallRoute.about", 200},
    {"MeterRecord.recipient", kId},
    {"MeterRecord.spatial", kReference},
    {"MeterRounding.payee", kId},
    {"buyer", kId},
    {"by", kId},
    {"certificate", kId},
    {"claim_evidence", kDigest},
    {"commitment", kDigest},
    {"complaint", kDigest},
    {"consumer", kId},
    {"content", kDigest},
    {"contents", kDigest},
    {"currency", 3},
    {"decided_by", kId},
    {"declared_by", kId},
    {"delivered", kDigest},
    {"description", kDigest},
    {"draft", kDraftBytesMax},
    {"en", kLongestName},
    {"entered_by", kId},
    {"evidence", kDigest},
    {"exchange", kId},
    {"exclusive", kId},
    {"foreign_sectors", 3},
    {"franchise", kId},
    {"franchises", kId},
    {"grant", kId},
    {"granted_by", kId},
    {"grantor", kId},
    {"grants", kId},
    {"holder", kId},
    {"id", kId},
    {"informatisation_authority", kId},
    {"input", kDigest},
    {"issued", kAmount},
    {"key", 65},
    {"keys", 16},
    {"kind", 8},
    {"lead", kId},
    {"left_operand", 16},
    {"level", 16},
    {"listing", kId},
    {"mandates", kId},
    {"MandateTotal.mandate", kId},
    {"RevisionRecord.signers", kId},
    {"PledgeRecord.sellers", kId},
    {"SeparationRecord.former_owners", kId},
    {"member", kId},
    {"members", kId},
    {"name", kLongestName},
    {"negotiation", kId},
    {"nodes", kId},
    {"number", kId},
    {"operator", kId},
    {"order", kId},
    {"organisation", kId},
    {"NamedOfficerRecord.owners", kId},
    {"organiser", kId},
    {"output", kDigest},
    {"owner", kId},
    {"parent", kId},
    {"platform", kId},
    {"possession", 128},
    {"SealedOrderRecord.root", kDigest},
    {"profile", 10},
    {"PilotRecord.plan", kDigest},
    {"FranchiseEndRecord.proposal", kId},
    {"proposal", kDigest},
    {"proposer", kId},
    {"provider", kId},
    {"purpose", kReference},
    {"purposes", kReference},
    {"ready_state_root", kDigest},
    {"reason", kLongestName},
    {"redeemed", kAmount},
    {"reference", kReference},
    {"region", 6},
    {"registered_by", kId},
    {"rejections", kId},
    {"removal_reason", kLongestName},
    {"resolution", kLongestName},
    {"resolved_by", kId},
    {"responsible_officer", kId},
    {"reviewer", kId},
    {"revoked_by", kId},
    {"right_operand", kReference},
    {"role", 16},
    {"sector", 3},
    {"seller", kId},
    {"source", kLongestName},
    {"signed", kId},
    {"standard", kReference},
    {"subject", kId},
    {"submitter", kId},
    {"tender", kId},
    {"tls_key", kDigest},
    {"tls_keys", kDigest},
    {"tool", kReference},
    {"tool_version", kReference},
    {"unit", 3},
    {"usage_grant", kId},
    {"validator_set", largest_validator_set()},
    {"voucher", kId},
    {"winner", kId},
    {"zh", kLongestName},
    {"accused", kId},
    {"counterparty", kId},
    {"notice_by", kId},
    {"payee", kId},
    {"payer", kId},
    {"registered_content", kDigest},
    {"appraiser", kId},
    {"bodies", kId},
    {"client_reference", kReference},
    {"company", kId},
    {"convened_by", kId},
    {"opinion", kId},
    {"valuation", kId},
    // Statements and rule rows.
    {"addressees", kId},
    {"answer", kId},
    {"answered_by", kId},
    {"answers", kId},
    {"asker", kId},
    {"asset_version", 20},
    {"decision", kId},
    {"end_reason", kLongestName},
    {"ended_by", kId},
    {"form", kFormNameBytesMax},
    {"signer", kId},
    {"statement", kId},
    {"successor", kId},
    {"AnswerRule.by", kReference},
    {"AnswerRule.stand_ins", kReference},
    {"Fact.value", kLongestName},
    {"MakeStatement.subject", kLongestName},
    {"RuleIndexRecord.keys", 64},
    {"StatementRecord.key", kLongestName},
    // The catalogue entry of an asset.
    {"Dataset.identifier", kLongestName},
    {"Dataset.catalogue", kReference},
    {"Dataset.publisher", kLongestName},
    {"Dataset.media_type", kReference},
    {"Dataset.accrual_periodicity", kReference},
    {"Dataset.spatial", kLongestName},
    {"Dataset.temporal", kLongestName},
    {"Dataset.license", kLongestName},
    {"Dataset.landing_page", 2 * kLongestName},
    {"Dataset.keywords", kReference},
    {"Dataset.issued", kId},
    {"Dataset.modified", kId},
    {"DatasetRevisionRecord.changed", kId},
    {"revised_by", kId},
    {"owner_before", kId},
    {"Constraint.operator", 16},
    {"NodesRecord.names", 32},  // those of a genesis; later ones are longer and fewer
    {"RegionRecord.name_zh", kLongestName},
    {"EditionRecord.date", 40},  // edition_log.cc
    {"EditionRecord.name", 200},
    {"EditionRecord.note", kLongestName},
    {"EditionRecord.publisher", kId},
    {"EditionRecord.withdrawal", kLongestName},
    {"EditionStop.appeal", kLongestName},
    {"EditionStop.upheld_by", kId},
    {"SeriesRecord.graded_as", kDigest},
    {"SeriesRecord.reviewed_as", kDigest},
    {"Plan.name", 64},  // plans.cc
    {"host", kId},
    {"HostRecord.assets", kAssetCodeBytes},
    {"HostServiceRecord.portal", kLongestName},
    {"TeamKeyRecord.label", 64},
    {"Plan.replaces", kId},
    {"PlanRecord.successor", kId},
    {"HoldingRecord.renews", kId},
    {"HoldingRecord.renewed_by", kId},
};

constexpr std::size_t kVotes = 512;            // cast_vote.cc, ratify_freeze.cc
constexpr std::size_t kSectors = kSourcesMax;  // of a derived asset

// Entries of a list.
const std::map<std::string, std::size_t> kCounts = {
    {"banks", 32},
    {"payouts", kPayoutsPerFileMax},
    {"NetworkRecord.key_algorithms", 3},
    {"OrganisationRecord.keys", 64},  // the most that parameter party.keys_max may be
    {"DeliveryKeysRecord.keys", (kDraftSignersMax + 1) * 64},  // the signers of a draft
    {"HostRecord.assets", 1'000},
    {"TeamKeyRecord.powers", 7},
    {"TeamKeyRecord.daily", 8},
    {"TeamKeyRecord.spent", 64},
    {"CallOffer.routes", 32},
    {"MeterRecord.rounding", (2 * limits::kOwnersMax) + 1},
    {"GovernanceRecord.members", 64},
    {"NodeRecord.tls_keys", 2},
    {"NodesRecord.names", limits::kValidatorsMax + 1'000},  // ledger/model/genesis_checks.cc
    {"SectorRecord.franchises", 65},
    {"ParameterRecord.versions", 10},
    {"ProposalRecord.approvals", kVotes},
    {"ProposalRecord.rejections", 0},  // counted with the approvals
    {"DraftRecord.signed", kDraftSignersMax},
    {"OpenItemsRecord.items", 256},  // 1,000 assets take less: they have no reference
    {"SetValidators.nodes", limits::kValidatorsMax},
    {"MandateIndexRecord.mandates", 64},
    {"MandateTotalsRecord.totals", 64},
    {"RevisionRecord.signers", 65},
    {"PledgeRecord.sellers", 8},
    {"SeparationRecord.former_owners", 8},
    {"GrantMandate.assets", 256},
    {"FreezeRecord.ratifications", kVotes},
    {"ContentVerdictsRecord.assets", 16},  // record_verdicts.cc
    {"CollectionRecord.contents", 32},
    {"BatchesRecord.days", 32},
    {"OrderAccountRecord.pauses", 16},
    {"EditionRecord.awaits", 4},
    {"SeriesRecord.reviewers", 4},
    {"SeriesRecord.waiting", 64 + 1},  // and the output of a processing
    {"SeriesRecord.appealed", 64},
    {"SeriesRecord.publishers", 8},
    {"SeriesRecord.allowed_by", limits::kOwnersMax},
    {"RefundRecord.borne", 33},
    {"ChannelRecord.bodies", 128},
    {"CollectedRecord.datasets", 128},  // combination.sector_datasets and region_datasets
    {"NamedOfficerRecord.owners", limits::kOwnersMax},
    {"StakesRecord.owners", limits::kOwnersMax},
    {"ContributedLicence.constraints", 0},  // the record leaves the licence out
    {"Panel.seats", 7},
    {"StopsRecord.stops", 64},
    {"AssetRecord.owners", limits::kOwnersMax},
    {"AssetRecord.reviews", 3 + kSectors},
    {"Dataset.keywords", 64},
    {"DatasetRevisionRecord.changed", 32},
    {"DerivationRecord.inputs", limits::kAggregationInputsMax},
    {"DerivationRecord.constraints", limits::kConstraintsMax},
    {"DerivationRecord.foreign_sectors", kSectors},
    {"Constraint.right_operand", limits::kRightOperandsTotalMax / limits::kConstraintsMax},
    {"ProcessingRecord.steps", limits::kProcessingStepsMax},
    {"GrantRecord.actions", wire::Action_ARRAYSIZE},
    {"GrantRecord.constraints", limits::kConstraintsMax},
    {"HolderRecord.grants", limits::kHolderGrantsMax},
    {"GrantIndexRecord.grants", limits::kGrantsPerPage},
    {"GrantIndexRecord.exclusive", limits::kHolderGrantsMax + 1},
    {"UsageRecord.paid", 1'900},  // 1,000 currencies of genesis and 900 of proposals
    {"CreateListing.split", 32},
    {"CreateListing.actions", wire::Action_ARRAYSIZE},
    {"CreateListing.constraints", limits::kConstraintsMax},
    {"CreateListing.purposes", 32},
    {"OrderRecord.paid", 32},
    {"CalendarRecord.former", 3},
    {"CalendarRecord.newest", 64},
    {"PeriodsRecord.entries", 64},
    {"PeriodEntry.others", 8},
    {"SetHolidays.holidays", 32},
    {"SetHolidays.workdays", 32},
    {"DebtRecord.corrections", 32},
    {"CommitmentRecord.keys", (kDraftSignersMax + 1) * 64},
    {"AgreementRecord.licences", 4},
    {"AgreementRecord.breaches", 2},
    {"AgreementRecord.entries", 256},
    {"RuleRowRecord.versions", 5},
    {"RuleIndexRecord.keys", 900},
    {"MakeStatement.values", 32},
    {"MakeStatement.addressees", 16},
    {"AnswerRule.by", 16},
    {"AnswerRule.stand_ins", 16},
    {"StatementRecord.answered_by", 17},
    {"StatementIndexRecord.marks", kStatementMarksMax},
};

std::size_t bound(const std::map<std::string, std::size_t>& bounds, const FieldDescriptor& field) {
    const std::string own = field.containing_type()->name() + "." + field.name();
    const auto found = bounds.contains(own) ? bounds.find(own) : bounds.find(field.name());
    INFO(own << " has no bound in this test");
    REQUIRE(found != bounds.end());
    return found->second;
}

void fill(Message& message);

void fill_field(Message& message, const FieldDescriptor& field) {
    const auto& reflection = *message.GetReflection();
    const std::size_t count = field.is_repeated() ? bound(kCounts, field) : 1;
    for (std::size_t i = 0; i < count; ++i) {
        switch (field.cpp_type()) {
            case FieldDescriptor::CPPTYPE_STRING: {
                const std::string text(bound(kBytes, field), 'x');
                field.is_repeated() ? reflection.AddString(&message, &field, text)
                                    : reflection.SetString(&message, &field, text);
                break;
            }
            case FieldDescriptor::CPPTYPE_MESSAGE:
                fill(field.is_repeated() ? *reflection.AddMessage(&message, &field)
                                         : *reflection.MutableMessage(&message, &field));
                break;
            case FieldDescriptor::CPPTYPE_ENUM:
                // Any value takes one byte.
                field.is_repeated() ? reflection.AddEnumValue(&message, &field, 1)
                                    : reflection.SetEnumValue(&message, &field, 1);
                break;
            case FieldDescriptor::CPPTYPE_UINT64:
                reflection.SetUInt64(&message, &field, ~0ULL);
                break;
            case FieldDescriptor::CPPTYPE_INT64:
                reflection.SetInt64(&message, &field, -1);
                break;
            case FieldDescriptor::CPPTYPE_UINT32:
                field.is_repeated() ? reflection.AddUInt32(&message, &field, ~0U)
                                    : reflection.SetUInt32(&message, &field, ~0U);
                break;
            case FieldDescriptor::CPPTYPE_BOOL:
                reflection.SetBool(&message, &field, true);
                break;
            case FieldDescriptor::CPPTYPE_INT32:
            case FieldDescriptor::CPPTYPE_DOUBLE:
            case FieldDescriptor::CPPTYPE_FLOAT:
                FAIL(field.full_name() << " has a type that this test does not know");
        }
    }
}

void fill(Message& message) {
    // contracts/assets/dataset_checks.cc bounds the details as a whole.
    if (auto* details = dynamic_cast<wire::DatasetDetails*>(&message)) {
        details->set_outline(std::string(kDetailsBytesMax, 'x'));
        return;
    }
    // contracts/policy/row_validity.cc bounds a row as a whole.
    if (auto* row = dynamic_cast<wire::RuleRow*>(&message)) {
        row->set_key(std::string(8'192, 'x'));
        return;
    }
    for (int i = 0; i < message.GetDescriptor()->field_count(); ++i) {
        fill_field(message, *message.GetDescriptor()->field(i));
    }
}

template <typename Operation>
Code preflight_code(const World& world, const Operation& operation,
                    Verdict (*preflight)(const Operation&, const Context&)) {
    const Verdict verdict = preflight(operation, world.context());
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

wire::Constraint purposes(int count) {
    wire::Constraint constraint;
    constraint.set_left_operand("purpose");
    constraint.set_operator_("isAnyOf");
    for (int i = 0; i < count; ++i) {
        constraint.add_right_operand(std::string(kReference, 'p'));
    }
    return constraint;
}

}  // namespace

TEST_CASE("the largest record of each kind fits into a state value", "[contracts][limits]") {
    auto* factory = google::protobuf::MessageFactory::generated_factory();
    std::size_t records = 0;
    for (const auto* file :
         {wire::OrganisationRecord::descriptor()->file(), wire::AssetRecord::descriptor()->file(),
          wire::PledgeRecord::descriptor()->file(), wire::OrderRecord::descriptor()->file(),
          wire::AgreementRecord::descriptor()->file(), wire::StatementRecord::descriptor()->file(),
          wire::PilotRecord::descriptor()->file(), wire::ServiceRecord::descriptor()->file(),
          wire::MeterRecord::descriptor()->file(), wire::EditionRecord::descriptor()->file(),
          wire::HoldingRecord::descriptor()->file(), wire::HostRecord::descriptor()->file(),
          wire::TeamKeyRecord::descriptor()->file(), wire::CustodyRecord::descriptor()->file()}) {
        for (int i = 0; i < file->message_type_count(); ++i) {
            const auto* type = file->message_type(i);
            if (!type->name().ends_with("Record")) {
                continue;
            }
            const std::unique_ptr<Message> record(factory->GetPrototype(type)->New());
            fill(*record);
            INFO(type->name() << ": " << record->ByteSizeLong() << " bytes");
            CHECK(record->ByteSizeLong() <= limits::kStateValueBytesMax);
            ++records;
        }
    }
    CHECK(records >= 45);
}

TEST_CASE("the bounds of long lists are those of the contracts", "[contracts][limits]") {
    const World world;
    wire::GrantMandate mandate;
    mandate.set_reference("m");
    mandate.set_may_buy(true);
    mandate.mutable_price_max()->set_currency("CNY");
    mandate.mutable_price_max()->set_amount("1");
    mandate.set_valid_until_ms(~0ULL);
    for (std::size_t i = 0; i < 256; ++i) {
        mandate.add_assets(std::to_string(1'000 + i) + std::string(kId - 4, 'a'));
    }
    CHECK(preflight_code(world, mandate, &GrantMandateContract::preflight) == Code::kOk);
    mandate.add_assets("2000");
    CHECK(preflight_code(world, mandate, &GrantMandateContract::preflight) == Code::kMandateShape);

    wire::CreateListing listing;
    listing.set_reference("l");
    listing.set_mode(wire::AUTHORISE_MODE);
    listing.add_actions(wire::USE);
    listing.set_licence_term_ms(1);
    listing.set_valid_until_ms(~0ULL);
    for (int i = 0; i < 32; ++i) {
        listing.add_purposes(std::string(kReference, 'p'));
    }
    CHECK(preflight_code(world, listing, &CreateListingContract::preflight) == Code::kOk);
    listing.add_purposes("p");
    CHECK(preflight_code(world, listing, &CreateListingContract::preflight) == Code::kListingTerms);

    wire::ProcessAsset processing;
    for (std::size_t i = 0; i < limits::kProcessingStepsMax; ++i) {
        wire::ProcessingStep& step = *processing.add_steps();
        step.set_kind(wire::STEP_CLEANING);
        step.set_tool(std::string(kReference, 't'));
        step.set_tool_version(std::string(kReference, 'v'));
        step.set_operator_("PC");
        step.set_input(Bytes(kDigest, 'i'));
        step.set_output(Bytes(kDigest, 'o'));
        step.set_standard(std::string(kReference, 's'));
    }
    CHECK(preflight_code(world, processing, &ProcessAssetContract::preflight) == Code::kOk);
    *processing.add_steps() = processing.steps(0);
    CHECK(preflight_code(world, processing, &ProcessAssetContract::preflight) == Code::kBadStep);

    Constraints constraints;
    for (int i = 0; i < 4; ++i) {
        *constraints.Add() = purposes(32);
    }
    CHECK(check_constraints(constraints).passed());
    *constraints.Add() = purposes(1);
    CHECK(check_constraints(constraints).refusal().code == Code::kConstraintLimit);

    wire::SetValidators validators;
    for (std::size_t i = 0; i < limits::kValidatorsMax; ++i) {
        validators.add_nodes(std::to_string(i));
    }
    CHECK(check_shape(validators).passed());
    validators.add_nodes("n");
    CHECK(check_shape(validators).refusal().code == Code::kBadValidatorSet);

    CHECK(info(Parameter::kKeysPerOrganisation).most == kCounts.at("OrganisationRecord.keys"));
    CHECK(info(Parameter::kMandatesPerBroker).most == kCounts.at("MandateIndexRecord.mandates"));
}

TEST_CASE("the longest state keys fit", "[contracts][limits]") {
    const std::string party(kId, 'X');
    const std::string text(kReference, 'r');
    for (const char* kind : {"issue", "redeem", "order", "listing", "negotiation", "mandate",
                             "tender", "proposal", "trade"}) {
        CHECK(keys::reference(party, kind, text).size() <= limits::kStateKeyBytesMax);
    }
    CHECK(keys::freeze(std::string(128, 's')).size() <= limits::kStateKeyBytesMax);  // freeze.cc
    CHECK(keys::mandates(party, party).size() <= limits::kStateKeyBytesMax);
    const std::string form(kFormNameBytesMax, 'f');
    CHECK(statement_index_key({form, keys::organisation(party), text}).size() <=
          limits::kStateKeyBytesMax);
    CHECK(keys::statement_sum(party, ~0ULL, form, form).size() <= limits::kStateKeyBytesMax);
    CHECK(keys::bid(party, party).size() <= limits::kStateKeyBytesMax);
    CHECK(keys::right(party, party).size() <= limits::kStateKeyBytesMax);
}

}  // namespace sanquan::contracts::testing
