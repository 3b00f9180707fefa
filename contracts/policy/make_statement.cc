// MakeStatement 作出声明: somebody whom a form entitles signs a dated fact about a subject (docs/reference/forms.md).
#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/answers.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/subjects.h"
#include "contracts/rights/asset_records.h"
#include "ledger/base/text.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: each of these may cost a walk over an organisation's grants.
constexpr int kStatementValuesMax = 32;
constexpr int kAddresseesMax = 16;
constexpr std::size_t kStatementSignersMax = 8;

// The record that the operation would write. The statement that it answers exists.
wire::StatementRecord draw_up(const ReadView& view, const Context& context, const wire::Form& form,
                              const wire::MakeStatement& operation) {
    wire::StatementRecord statement;
    statement.set_id(make_id("ST", context));
    statement.set_signer(context.sender);
    statement.set_made_ms(context.time.value);
    statement.set_key(std::string(statement_value(operation, form.key_field())));
    statement.set_sector(std::string(statement_value(operation, "sector")));
    wire::MakeStatement& terms = *statement.mutable_terms();
    terms = operation;
    if (const auto question = find_statement(view, operation.answers())) {
        terms.set_subject(question->terms().subject());
        statement.set_asker(question->signer());
        statement.set_sector(question->sector());
    }
    if (const auto subject = find_subject(view, terms.subject());
        subject && !subject->sector.empty()) {
        statement.set_sector(subject->sector);
        statement.set_asset(subject->asset);
    }
    // As with reviews, processing the data does not get rid of a negative result.
    if (form.ends_on_change() && !statement.asset().empty() && !terms.negative()) {
        statement.set_asset_version(asset_version(view, statement.asset()));
    }
    if (terms.valid_until_ms() == 0 && form.term_ms_max() != 0) {
        terms.set_valid_until_ms(context.time.value + form.term_ms_max());
    }
    if (form.has_answer()) {
        *statement.mutable_answer_rule() = form.answer();
        if (terms.due_ms() == 0) {
            terms.set_due_ms(add_periods(view, context.chain.profile, context.time,
                                         form.answer().within_periods())
                                 .value);
        }
    }
    return statement;
}

Verdict check_statement_subject(const ReadView& view, const wire::RuleRow& row,
                                const wire::MakeStatement& operation,
                                const wire::StatementRecord& statement) {
    const auto& kinds = row.form().subjects();
    const std::string& subject = statement.terms().subject();
    const auto needs = [&](const Fact& would_pass) {
        return refuse(Code::kStatementSubject,
                      {fact("form", row.key()), fact("subject", operation.subject())},
                      {would_pass});
    };
    if ((!kinds.empty() && !has_word(kinds, kind_of_key(subject))) ||
        !find_subject(view, subject)) {
        return needs(fact("kind", word_list(kinds)));
    }
    return row.sector().empty() || row.sector() == statement.sector()
               ? kPass
               : needs(fact("sector", row.sector()));
}

Verdict check_statement_signer(const ReadView& view, const Context& context, const wire::Form& form,
                               const wire::StatementRecord& statement) {
    const std::vector<Fact> facts{fact("sender", context.sender),
                                  fact("form", statement.terms().form())};
    if (!is_signer_entitled(view, context, form, statement)) {
        return refuse(Code::kStatementSigner, facts, {fact("signers", word_list(form.signers()))});
    }
    if (const auto question = find_statement(view, statement.terms().answers())) {
        SANQUAN_TRY_PASS(check_answer_time(view, context, form, *question, statement.terms()));
    }
    if (form.unrelated() && has_interest(view, context, statement, context.sender)) {
        return refuse(Code::kStatementRelated, facts);
    }
    return kPass;
}

Verdict check_statement_cosigner(const ReadView& view, const Context& context,
                                 const wire::Form& form, const wire::StatementRecord& statement) {
    if (form.cosigners().empty()) {
        return kPass;
    }
    if (context.signers.size() > kStatementSignersMax) {
        return refuse(Code::kTooLong, {fact("field", "cosigners")},
                      {fact("at_most", std::uint64_t{kStatementSignersMax - 1})});
    }
    for (const std::string& signer : context.signers) {
        if (is_actor(view, context, statement, form.cosigners(), signer) &&
            require_active(view, context, signer).passed()) {
            return kPass;
        }
    }
    return refuse(Code::kStatementCosigner, {fact("form", statement.terms().form())},
                  {fact("signature_of", word_list(form.cosigners()))});
}

Verdict check_addressees(const ReadView& view, const Context& context, const wire::Form& form,
                         const wire::StatementRecord& statement) {
    const auto& named = statement.terms().addressees();
    const auto wrong = [&](std::string_view addressee) {
        return refuse(
            Code::kStatementAddressee,
            {fact("form", statement.terms().form()), fact("addressee", addressee)},
            {fact("addressee", form.addressees().empty() ? "none" : word_list(form.addressees()))});
    };
    for (const std::string& addressee : named) {
        SANQUAN_TRY_PASS(require_registered(view, addressee));
        if (std::count(named.begin(), named.end(), addressee) > 1 ||
            !is_actor(view, context, statement, form.addressees(), addressee)) {
            return wrong(addressee);
        }
    }
    return named.empty() && !form.addressees().empty() ? wrong("none") : kPass;
}

Verdict check_statement_term(const Context& context, const wire::Form& form,
                             const wire::MakeStatement& signed_terms,
                             const wire::MakeStatement& terms) {
    const std::uint64_t now = context.time.value;
    const TimeMs until{terms.valid_until_ms()};
    const TimeMs due{terms.due_ms()};
    if (signed_terms.due_ms() != 0 && !form.answer().signer_sets_due()) {
        return refuse(Code::kStatementTerm, {fact("due", due)}, {fact("due", "none")});
    }
    if (due.value != 0 && due.value <= now) {
        return refuse(Code::kStatementTerm, {fact("due", due)}, {fact("after", context.time)});
    }
    // Otherwise the signer could let a question expire that it may not end.
    if (signed_terms.valid_until_ms() != 0 && form.has_answer() && binds_signer(form)) {
        return refuse(Code::kStatementTerm, {fact("valid_until", until)},
                      {fact("valid_until", "none")});
    }
    if (const TimeMs least = std::max(context.time, due); until.value != 0 && until <= least) {
        return refuse(Code::kStatementTerm, {fact("valid_until", until)}, {fact("after", least)});
    }
    if (form.term_ms_max() != 0 && until.value - now > form.term_ms_max()) {
        return refuse(Code::kStatementTerm, {fact("valid_until", until)},
                      {fact("not_after", TimeMs{now + form.term_ms_max()})});
    }
    return kPass;
}

Verdict check_statement_evidence(const ReadView& view, const wire::Form& form,
                                 const wire::StatementRecord& statement) {
    const wire::MakeStatement& terms = statement.terms();
    if (terms.negative() && !form.may_be_negative()) {
        return refuse(Code::kStatementValue,
                      {fact("form", terms.form()), fact("field", "negative")},
                      {fact("expected", "no")});
    }
    if (!terms.content().empty() &&
        (statement.asset().empty() ||
         load_asset(view, statement.asset()).content() != terms.content())) {
        return refuse(Code::kStatementContent, {hex_fact("content", terms.content())});
    }
    return form.evidence_optional() && terms.evidence().empty()
               ? kPass
               : check_digest("evidence", terms.evidence());
}

void add_to_yearly_sums(Overlay& overlay, const Context& context, const wire::Form& form,
                        const wire::MakeStatement& terms) {
    for (const wire::Fact& value : terms.values()) {
        const std::uint64_t number =
            find_field(form, value.name())->summed() ? *field_number(value.value()) : 0;
        if (number != 0) {
            const std::uint64_t before =
                yearly_sum(overlay, context.time, context.sender, terms.form(), value.name());
            // A sum that wrapped would fall below its thresholds again.
            wire::YearlySumRecord record;
            record.set_sum(before +
                           std::min(number, std::numeric_limits<std::uint64_t>::max() - before));
            store(overlay,
                  keys::statement_sum(context.sender, statement_year(context.time), terms.form(),
                                      value.name()),
                  record);
        }
    }
}

}  // namespace

Verdict MakeStatementContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (!is_form_name(operation.form())) {
        return refuse(Code::kFormUnknown, {fact("form", operation.form())});
    }
    if (operation.values_size() > kStatementValuesMax) {
        return refuse(Code::kTooLong, {fact("field", "values")},
                      {fact("at_most", std::uint64_t{kStatementValuesMax})});
    }
    if (operation.addressees_size() > kAddresseesMax) {
        return refuse(Code::kTooLong, {fact("field", "addressees")},
                      {fact("at_most", std::uint64_t{kAddresseesMax})});
    }
    for (const wire::Fact& value : operation.values()) {
        SANQUAN_TRY_PASS(pass_or_refuse(check_name(value.value()), value.name()));
    }
    return operation.content().empty() ? kPass : check_digest("content", operation.content());
}

Verdict MakeStatementContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    const auto row = find_row(view, context.height, "form", operation.form());
    if (!row) {
        return refuse(Code::kFormUnknown, {fact("form", operation.form())});
    }
    const wire::Form& form = row->form();
    if (form.review() != wire::REVIEW_KIND_UNSPECIFIED) {
        return refuse(Code::kFormUnknown, {fact("form", operation.form())},
                      {fact("operation", "record_review")});
    }
    if (!operation.reference().empty()) {
        SANQUAN_TRY_PASS(
            require_unused_reference(view, context, "statement", operation.reference()));
    }
    SANQUAN_TRY_PASS(check_answered(view, form, operation));
    const wire::StatementRecord statement = draw_up(view, context, form, operation);
    SANQUAN_TRY_PASS(check_statement_subject(view, *row, operation, statement));
    SANQUAN_TRY_PASS(check_statement_signer(view, context, form, statement));
    SANQUAN_TRY_PASS(check_statement_cosigner(view, context, form, statement));
    SANQUAN_TRY_PASS(check_values(view, context, form, statement));
    SANQUAN_TRY_PASS(check_addressees(view, context, form, statement));
    SANQUAN_TRY_PASS(check_statement_term(context, form, operation, statement.terms()));
    SANQUAN_TRY_PASS(check_statement_evidence(view, form, statement));
    if (const auto earlier = find_predecessor(view, context.time, statement); !earlier) {
        SANQUAN_TRY_PASS(require_statement_room(view, context.time, statement));
    } else if (form.irrevocable()) {
        return refuse(Code::kStatementIrrevocable, {fact("statement", earlier->id())});
    }
    return require_new(view, keys::statement(statement.id()));
}

Outcome MakeStatementContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Context& context = stage.context;
    const auto version = find_row_version(overlay, context.height, "form", stage.operation.form());
    const wire::Form& form = version->row().form();
    wire::StatementRecord statement = draw_up(overlay, context, form, stage.operation);
    statement.set_form_version(version->version());
    const wire::MakeStatement& terms = statement.terms();
    Outcome outcome{statement.id(), {fact("form", terms.form()), fact("subject", terms.subject())}};
    apply_answer(overlay, context, form, statement);
    if (auto earlier = find_predecessor(overlay, context.time, statement)) {
        outcome.facts.push_back(fact("replaces", earlier->id()));
        end_statement(overlay, context, std::move(*earlier), {}, statement.id());
    }
    add_statement(overlay, context.time, statement);
    add_to_yearly_sums(overlay, context, form, terms);
    if (!terms.reference().empty()) {
        use_reference(overlay, context, "statement", terms.reference(), statement.id());
    }
    if (terms.valid_until_ms() != 0) {
        outcome.facts.push_back(fact("valid_until", TimeMs{terms.valid_until_ms()}));
    }
    if (terms.due_ms() != 0) {
        outcome.facts.push_back(fact("due", TimeMs{terms.due_ms()}));
    }
    return outcome;
}

}  // namespace sanquan::contracts
