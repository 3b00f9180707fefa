#include "contracts/policy/provision.h"

#include <algorithm>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/right_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::string_view kCosignedBasis = "cosigned";

std::optional<wire::StatementRecord> owners_statement(const ReadView& view, const Context& context,
                                                      const StatementQuery& query) {
    if (!context.has(Change::kProvision)) {
        return std::nullopt;
    }
    auto statement = statement_in_force(view, context.time, query);
    if (statement && (is_own_form(view, context.height, query.form) ||
                      share_of(*peek_asset(view, statement->asset()), statement->signer()) == 0)) {
        statement.reset();
    }
    return statement;
}

bool is_confirmed_office(const ReadView& view, std::string_view id) {
    const auto record = find_organisation(view, id);
    return record && record->kind() == wire::GOVERNMENT_BODY &&
           !exists<tables::Unconfirmed>(view, id);
}

bool is_in_force(const std::optional<Provision>& provision, ProvisionWay way) {
    return provision && provision->in_force && provision->way == way;
}

}  // namespace

std::optional<Provision> find_provision(const ReadView& view, const Context& context,
                                        std::string_view code) {
    const Bytes subject = keys::asset(code);
    const auto statement = owners_statement(view, context, {kProvisionForm, subject});
    if (!statement) {
        return std::nullopt;
    }
    const wire::MakeStatement& terms = statement->terms();
    const auto way = provision_way(statement_value(terms, "way"));
    if (!way) {
        return std::nullopt;
    }
    Provision provision{.statement = statement->id(),
                        .provider = statement->signer(),
                        .way = *way,
                        .file = std::string(statement_value(terms, "file")),
                        .terms = std::string(statement_value(terms, "terms")),
                        .made_ms = statement->made_ms(),
                        .in_force = approved_way(view, code) == way};
    std::set<std::string> offices;
    for (const wire::Fact& value : terms.values()) {
        if (value.name() == "conditions") {
            provision.conditions.push_back(value.value());
        } else if (value.name() == "office") {
            offices.insert(value.value());
        }
    }
    provision.offices.assign(offices.begin(), offices.end());
    const auto channel = or_blank(peek<tables::Channel>(view, code));
    if (provision.in_force && std::ranges::includes(channel->bodies(), offices)) {
        return provision;
    }
    if (const auto refusal = statement_in_force(
            view, context.time, {"provision-refusal", subject, provision.statement})) {
        provision.refusal = statement_value(refusal->terms(), "reason");
    }
    provision.awaits_authority = provision.refusal.empty();
    return provision;
}

std::optional<wire::StatementRecord> find_consent(const ReadView& view, const Context& context,
                                                  std::string_view form, std::string_view code,
                                                  std::string_view party) {
    return party.empty() ? std::nullopt
                         : owners_statement(view, context, {form, keys::asset(code), party});
}

wire::SetChannel channel_for(const std::string& code, const Provision& provision) {
    wire::SetChannel operation;
    operation.set_asset(code);
    operation.set_channel(provision.way == ProvisionWay::kOpen ? wire::CHANNEL_OPEN
                                                               : wire::CHANNEL_SHARE);
    operation.mutable_bodies()->Assign(provision.offices.begin(), provision.offices.end());
    return operation;
}

std::optional<ProvisionWay> approved_way(const ReadView& view, std::string_view code) {
    const auto basis = peek<tables::ChannelBasis>(view, code);
    return basis ? provision_way(basis->subject()) : std::nullopt;
}

void note_channel_basis(Overlay& overlay, std::string_view code, std::optional<ProvisionWay> way) {
    wire::ReferenceRecord basis;
    basis.set_subject(std::string(way ? word_of(*way) : kCosignedBasis));
    store(overlay, keys::channel_basis(code), basis);
}

bool is_open_data(const ReadView& view, const Context& context, std::string_view code) {
    const auto channel = peek<tables::Channel>(view, code);
    // A revision may have narrowed the access level since the channel was set.
    return channel && channel->channel() == wire::CHANNEL_OPEN &&
           peek_asset(view, code)->access() == wire::PUBLIC &&
           (!approved_way(view, code) ||
            is_in_force(find_provision(view, context, code), ProvisionWay::kOpen));
}

bool is_offered_on_application(const ReadView& view, const Context& context,
                               std::string_view code) {
    return approved_way(view, code) == ProvisionWay::kApplication &&
           is_in_force(find_provision(view, context, code), ProvisionWay::kApplication) &&
           !has_ended(peek_asset(view, code)->status());
}

Verdict may_prepare(const ReadView& view, const Context& context, std::string_view code,
                    wire::Action action) {
    Verdict held = holds_right(view, context, context.sender, code, action);
    if (held.passed() || !context.has(Change::kProvision)) {
        return held;
    }
    const wire::Channel channel = or_blank(peek<tables::Channel>(view, code))->channel();
    if (channel != wire::CHANNEL_OPEN && channel != wire::CHANNEL_SHARE &&
        !find_provision(view, context, code)) {
        return held;
    }
    const Verdict as_owner = owner_may(view, context, context.sender, code, action);
    return as_owner.refused() && as_owner.refusal().code == Code::kFranchiseRequired ? kPass : held;
}

Verdict may_apply(const ReadView& view, const Context& context, std::string_view code,
                  std::string_view applicant) {
    const bool is_offered =
        is_offered_on_application(view, context, code) ||
        (is_in_force(find_provision(view, context, code), ProvisionWay::kShared) &&
         is_confirmed_office(view, applicant));
    return is_offered && share_of(*peek_asset(view, code), applicant) == 0
               ? kPass
               : refuse(Code::kNotOnApplication, {fact("asset", code)});
}

Verdict may_receive(const ReadView& view, const Context& context, std::string_view code,
                    std::string_view party) {
    const bool is_body = has_word(or_blank(peek<tables::Channel>(view, code))->bodies(), party);
    const bool has_consent =
        find_consent(view, context, kDeliveryConsentForm, code, party).has_value();
    const bool was_approved = approved_way(view, code).has_value();
    // A channel from before version 6 has no basis: its owners signed when it gave nobody the file.
    if (is_body && !was_approved && (has_consent || exists<tables::ChannelBasis>(view, code))) {
        return kPass;
    }
    if (!has_consent) {
        return refuse(Code::kAccessRawPublicData);
    }
    const auto provision = find_provision(view, context, code);
    if (!provision) {
        return refuse(was_approved ? Code::kProvisionEnded : Code::kProvisionPending);
    }
    const bool is_admitted = has_word(provision->offices, party)
                                 ? is_body
                                 : may_apply(view, context, code, party).passed();
    return provision->in_force && is_admitted ? kPass : refuse(Code::kProvisionPending);
}

bool is_owners_gift(const ReadView& view, std::string_view grant) {
    const auto record = peek<tables::Grant>(view, grant);
    return record && record->right() == wire::USAGE && record->order().empty() &&
           record->parent().empty() && !has_operand(record->constraints(), "payAmount") &&
           !exists<tables::InKind>(view, grant);
}

}  // namespace sanquan::contracts
