#include "contracts/postconditions/giving/provision_guard.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/single_share.h"
#include "contracts/tenders/franchises.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts::giving_postcondition {
namespace {

Verdict refuse_field(const wire::StatementRecord& statement, std::string_view field,
                     std::string_view expected) {
    return refuse(Code::kStatementValue,
                  {fact("form", statement.terms().form()), fact("field", field)},
                  {fact("expected", expected)});
}

// The statement speaks for all owners, so it also replaces what another of them signed.
Verdict speak_for_owners(WriteSet& writes, const wire::StatementRecord& statement) {
    Overlay& overlay = writes.overlay;
    SANQUAN_TRY_PASS(
        require_owner_signatures(overlay, writes.context, *peek_asset(overlay, statement.asset())));
    for (const auto& mark : live_statements(overlay, writes.context.time, home_list(statement))) {
        if (mark.id() != statement.id()) {
            end_statement(overlay, writes.context, *find_statement(overlay, mark.id()), {},
                          statement.id());
        }
    }
    return kPass;
}

void end_dropped_consents(WriteSet& writes, const std::string& code, const Provision& provision) {
    const ReadView& before = writes.before();
    Provision earlier = find_provision(before, writes.context, code).value_or(Provision());
    // After a withdrawal, only the channel still says which offices were named.
    if (const auto channel = peek<tables::Channel>(before, code);
        channel && earlier.statement.empty() && approved_way(before, code)) {
        earlier.offices.assign(channel->bodies().begin(), channel->bodies().end());
    }
    if (earlier.platform != provision.platform) {
        earlier.offices.push_back(earlier.platform);
    }
    for (const std::string& office : earlier.offices) {
        auto consent =
            find_consent(writes.overlay, writes.context, kDeliveryConsentForm, code, office);
        if (consent && !has_word(provision.offices, office)) {
            end_statement(writes.overlay, writes.context, std::move(*consent), kProvisionForm,
                          provision.statement);
        }
    }
}

// The grant follows days later, so what would refuse it is said now.
Verdict guard_entrusting(const WriteSet& writes, const wire::StatementRecord& statement,
                         const Provision& provision) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    if (provision.way != ProvisionWay::kEntrusted) {
        for (const char* field : {"platform", "share", "minimum-price", "term"}) {
            if (!statement_value(statement.terms(), field).empty()) {
                return refuse_field(statement, field, "none");
            }
        }
        return kPass;
    }
    if (provision.platform.empty() || provision.platform == provision.provider) {
        return refuse_field(statement, "platform", "another organisation");
    }
    if (provision.basis_points == 0) {
        return refuse_field(statement, "share", "1 to 10000");
    }
    if (provision.term_ms == 0 ||
        provision.term_ms > parameter(view, context, Parameter::kGrantTermMsMax)) {
        return refuse(Code::kGrantTermInvalid, {},
                      {parameter_fact(view, context, Parameter::kGrantTermMsMax)});
    }
    if (const auto franchise = exclusive_franchise(view, context, statement.sector());
        franchise && franchise->record.platform() != provision.platform) {
        return refuse(Code::kFranchiseRequired,
                      {fact("holder", provision.platform), fact("franchise", franchise->id)},
                      {fact("holder", franchise->record.platform())});
    }
    return require_channel_allows(view, context, statement.asset(), Consideration::kMoney);
}

Verdict guard_provision(WriteSet& writes, const wire::StatementRecord& statement) {
    SANQUAN_TRY_PASS(speak_for_owners(writes, statement));
    const std::string& code = statement.asset();
    const auto provision = find_provision(writes.overlay, writes.context, code);
    if (!provision) {
        return refuse_field(statement, "way", "open, application, shared, entrusted");
    }
    SANQUAN_TRY_PASS(guard_entrusting(writes, statement, *provision));
    if (provision->way != ProvisionWay::kShared && !provision->offices.empty()) {
        return refuse_field(statement, "office", "none");
    }
    // SECURITY: the name ends an address, and downloads are saved under it.
    if (provision->file.starts_with('.') ||
        provision->file.find_first_of("/\\") != std::string::npos) {
        return refuse_field(statement, "file", "a plain file name");
    }
    const wire::AccessLevel access = peek_asset(writes.overlay, code)->access();
    if (provision->way == ProvisionWay::kOpen && access != wire::PUBLIC) {
        return refuse(Code::kRestrictedPublication,
                      {fact("asset.access", wire::AccessLevel_Name(access))});
    }
    // An authority has agreed to this opening before. From now on, it ends with the statement.
    if (is_open_data(writes.overlay, writes.context, code)) {
        note_channel_basis(writes.overlay, code, ProvisionWay::kOpen);
    }
    end_dropped_consents(writes, code, *provision);
    return kPass;
}

Verdict guard_data_application(WriteSet& writes, const wire::StatementRecord& application) {
    const ReadView& view = writes.before();
    SANQUAN_TRY_PASS(may_apply(view, writes.context, application.asset(), application.signer()));
    const auto open = live_statements(view, writes.context.time, home_list(application));
    const auto own = std::ranges::find(open, application.signer(), &wire::StatementMark::signer);
    return own == open.end() ? kPass
                             : refuse(Code::kApplicationOpen, {fact("statement", own->id()),
                                                               fact("due", TimeMs{own->due_ms()})});
}

// An answer closes the application, so it must leave the applicant with either the data or a reason.
Verdict guard_application_answer(WriteSet& writes, const wire::StatementRecord& answer) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    if (is_own_form(view, context.height, kDataApplicationForm)) {
        return kPass;
    }
    if (answer.terms().negative()) {
        return statement_value(answer.terms(), "reason").empty()
                   ? refuse_field(answer, "reason", "one value")
                   : kPass;
    }
    if (is_open_data(view, context, answer.asset())) {
        return kPass;
    }
    if (!find_consent(view, context, kDeliveryConsentForm, answer.asset(), answer.asker())) {
        return refuse(Code::kStatementMissing, {fact("organisation", answer.asker())},
                      {fact("form", kDeliveryConsentForm), fact("command", "sanquan approve")});
    }
    SANQUAN_TRY_PASS(may_receive(view, context, answer.asset(), answer.asker()));
    return holds_right(view, context, answer.asker(), answer.asset(), wire::USE);
}

struct FormGuard {
    std::string_view form;
    Verdict (*guard)(WriteSet&, const wire::StatementRecord&);
};

constexpr auto kFormGuards = std::to_array<FormGuard>({
    {kProvisionForm, guard_provision},
    {kHostingConsentForm, speak_for_owners},
    {kDeliveryConsentForm, speak_for_owners},
    {kSingleShareForm, speak_for_owners},
    {kDataApplicationForm, guard_data_application},
    {kApplicationAnswerForm, guard_application_answer},
});

Verdict guard_by_form(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    if (written.before || !written.after || written.after->asset().empty()) {
        return kPass;
    }
    const std::string_view form = written.after->terms().form();
    const auto* row = std::ranges::find(kFormGuards, form, &FormGuard::form);
    return row == kFormGuards.end() || is_own_form(writes.overlay, writes.context.height, form)
               ? kPass
               : row->guard(writes, *written.after);
}

// In the share channel, the owners license its bodies, and those to whom they provide the data.
Verdict guard_shared_licence(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || !written.after->parent().empty()) {
        return kPass;
    }
    const ReadView& view = writes.overlay;
    const std::string& code = written.after->asset();
    const std::string& holder = written.after->holder();
    const auto channel = peek<tables::Channel>(view, code);
    if (!channel || channel->channel() != wire::CHANNEL_SHARE ||
        has_word(channel->bodies(), holder) || share_of(*peek_asset(view, code), holder) > 0 ||
        may_receive(view, writes.context, code, holder).passed()) {
        return kPass;
    }
    // A further office may be licensed ahead of the approval, which its download still needs.
    if (const auto provision = find_provision(view, writes.context, code);
        provision && has_word(provision->offices, holder) && provision->awaits_authority) {
        return kPass;
    }
    return refuse(Code::kBodyNotAuthorised, {fact("asset", code), fact("organisation", holder)},
                  {fact("first", "set_channel")});
}

// The statement by which the owners ask their share in this grant only once, or empty.
std::string ask_for_single_share(const ReadView& view, const Context& context,
                                 const wire::GrantRecord& grant) {
    if (!grant.parent().empty()) {
        return single_share_basis(view, grant.grantor(), grant.parent());
    }
    if (const auto provision = find_provision(view, context, grant.asset());
        provision && provision->platform == grant.holder()) {
        return provision->statement;
    }
    const auto statement =
        find_consent(view, context, kSingleShareForm, grant.asset(), grant.holder());
    return statement ? statement->id() : std::string();
}

// An entrusting also ends with a franchise that is not exclusive, which other grants outlast.
void tie_to_franchise(WriteSet& writes, std::string_view id) {
    Overlay& overlay = writes.overlay;
    auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(id));
    if (!grant.franchise().empty() || !entrusting_behind(overlay, grant.holder(), id)) {
        return;
    }
    if (!grant.parent().empty()) {
        grant.set_franchise(peek_term(overlay, grant.parent())->franchise());
    } else if (const auto own = running_franchise_of(overlay, writes.context,
                                                     sector_of(grant.asset()), grant.holder())) {
        grant.set_franchise(own->id);
    }
    store(overlay, keys::grant(id), grant);
}

Verdict note_single_share(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || written.after->right() != wire::OPERATION_MANAGEMENT) {
        return kPass;
    }
    const std::string statement =
        ask_for_single_share(writes.overlay, writes.context, *written.after);
    if (!statement.empty()) {
        mark_single_share(writes.overlay, written.after->holder(), written.id, statement);
        tie_to_franchise(writes, written.id);
    }
    return kPass;
}

// A recipient has no order to cite in record_application, so its first recorded use is the last stage.
Verdict note_first_use(WriteSet& writes, const Written<wire::UsageRecord>& usage) {
    Overlay& overlay = writes.overlay;
    if (usage.before || usage.id != writes.operation.record_use().grant() ||
        !is_owners_gift(overlay, usage.id)) {
        return kPass;
    }
    const std::string code = peek_term(overlay, usage.id)->asset();
    if (approved_way(overlay, code) && peek_asset(overlay, code)->stage() == wire::TRADED) {
        advance_stage(overlay, code, wire::APPLIED);
    }
    return kPass;
}

}  // namespace

Verdict guard_provisions(WriteSet& writes) {
    if (!writes.context.has(Change::kProvision)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(guard_by_form));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_shared_licence));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(note_single_share));
    return writes.each<tables::Use>(note_first_use);
}

}  // namespace sanquan::contracts::giving_postcondition
