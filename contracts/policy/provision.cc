#include "contracts/policy/provision.h"

#include <algorithm>
#include <initializer_list>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/single_share.h"
#include "contracts/tenders/franchises.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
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

void read_entrusting_terms(const wire::MakeStatement& terms, Provision& provision) {
    provision.platform = statement_value(terms, "platform");
    const std::uint64_t share = field_number(statement_value(terms, "share")).value_or(0);
    provision.basis_points = share <= kBasisPointsWhole ? static_cast<std::uint32_t>(share) : 0;
    provision.term_ms = field_number(statement_value(terms, "term")).value_or(0);
    const std::string_view price = statement_value(terms, "minimum-price");
    const std::size_t space = price.find(' ');
    if (const auto amount = Amount::parse(price.substr(0, space)); amount && !amount->is_zero()) {
        provision.price_min = make_money(price.substr(space + 1), *amount);
    }
}

bool statements_differ(const wire::StatementRecord& one, const wire::StatementRecord& other,
                       std::initializer_list<std::string_view> fields) {
    return std::ranges::any_of(fields, [&](std::string_view field) {
        return statement_value(one.terms(), field) != statement_value(other.terms(), field);
    });
}

void find_entrusting_grants(const ReadView& view, const Context& context,
                            const wire::StatementRecord& statement, Provision& provision) {
    provision.in_force = false;
    provision.awaits_grant = true;
    const auto held = or_blank(peek<tables::Right>(view, statement.asset(), provision.platform));
    // BOUND: limits::kHolderGrantsMax
    for (auto id = held->grants().rbegin(); id != held->grants().rend(); ++id) {
        const auto basis = entrusting_behind(view, provision.platform, *id);
        if (!basis || !peek_term(view, *id)->parent().empty()) {
            continue;
        }
        if (chain_in_force(view, context, term_chain(view, *id)).passed()) {
            provision.grant = *id;
            provision.in_force = true;
            provision.awaits_grant =
                statements_differ(*basis, statement, {"share", "minimum-price", "term"});
            return;
        }
        if (provision.former_grant.empty()) {
            provision.former_grant = *id;
        }
    }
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
    read_entrusting_terms(terms, provision);
    if (way == ProvisionWay::kEntrusted && !provision.platform.empty()) {
        find_entrusting_grants(view, context, *statement, provision);
        return provision;
    }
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

bool is_entrusted(const ReadView& view, const Context& context, std::string_view code) {
    const auto statement = owners_statement(view, context, {kProvisionForm, keys::asset(code)});
    return statement &&
           statement_value(statement->terms(), "way") == word_of(ProvisionWay::kEntrusted);
}

bool is_only_entrusted(const ReadView& view, const Context& context, std::string_view code) {
    return context.has(Change::kEntrusting) && !exists<tables::Offers>(view, code) &&
           is_entrusted(view, context, code) && peek_asset(view, code)->stage() < wire::TRADED;
}

std::optional<wire::StatementRecord> entrusting_behind(const ReadView& view,
                                                       std::string_view holder,
                                                       std::string_view grant) {
    const std::string id = single_share_basis(view, holder, grant);
    auto basis = id.empty() ? std::nullopt : find_statement(view, id);
    if (basis && basis->terms().form() != kProvisionForm) {
        basis.reset();
    }
    return basis;
}

Verdict require_present_entrusting(const ReadView& view, const Context& context,
                                   const wire::AggregationInput& source) {
    const auto basis = context.has(Change::kEntrusting)
                           ? entrusting_behind(view, context.sender, source.grant())
                           : std::nullopt;
    if (!basis || is_live(statement_status(view, context.time, *basis))) {
        return kPass;
    }
    const auto present = find_provision(view, context, source.asset());
    if (!present || present->platform != context.sender || present->grant.empty() ||
        !statements_differ(*basis, *entrusting_behind(view, context.sender, present->grant),
                           {"share", "minimum-price"})) {
        return kPass;
    }
    return refuse(Code::kEntrustingReplaced,
                  {fact("input", source.asset()), fact("grant", source.grant())},
                  {fact("grant", present->grant)});
}

wire::GrantRight entrusting_grant(const ReadView& view, const Context& context,
                                  const std::string& code, const Provision& provision) {
    wire::GrantRight grant;
    grant.set_asset(code);
    grant.set_holder(provision.platform);
    grant.set_right(wire::OPERATION_MANAGEMENT);
    for (const auto action :
         {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
        grant.add_actions(action);
    }
    const auto franchise = running_franchise_of(view, context, sector_of(code), provision.platform);
    const std::uint64_t until = context.time.value + provision.term_ms;
    grant.set_valid_from_ms(context.time.value);
    grant.set_valid_until_ms(franchise ? std::min(until, franchise->record.valid_until_ms())
                                       : until);
    grant.set_owners_basis_points(provision.basis_points);
    if (provision.price_min) {
        *grant.mutable_price_min() = *provision.price_min;
    }
    // The owners have replaced the earlier terms by their statement.
    grant.set_lowers_terms(!provision.grant.empty() || !provision.former_grant.empty());
    return grant;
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
