// EndStatement 终止声明: its signer, somebody whom its form names, or a supervisor ends a statement early. The record stays.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/answers.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"

namespace sanquan::contracts {
namespace {

// Otherwise a disgraced appraiser's reports, or a former authority's fee ceiling, would be beyond anybody's reach.
bool succeeds_signer(const ReadView& view, const Context& context, const wire::Form& form,
                     const wire::StatementRecord& statement) {
    return !binds_signer(form) &&
           require_any_role(view, context, {wire::INFORMATISATION_AUTHORITY, wire::LEADING_GROUP})
               .passed() &&
           !is_signer_entitled(view, context, form, statement);
}

Verdict check_ender(const ReadView& view, const Context& context, const wire::Form& form,
                    const wire::StatementRecord& statement) {
    const Fact named = fact("statement", statement.id());
    if (context.sender == statement.signer()) {
        return binds_signer(form) ? refuse(Code::kStatementIrrevocable, {named}) : kPass;
    }
    const bool is_ender = is_actor(view, context, statement, form.enders(), context.sender);
    if (!is_ender && !succeeds_signer(view, context, form, statement)) {
        return refuse(Code::kStatementSigner, {fact("sender", context.sender), named});
    }
    if ((form.unrelated() || !is_ender) && has_interest(view, context, statement, context.sender)) {
        return refuse(Code::kStatementRelated, {fact("sender", context.sender), named});
    }
    return kPass;
}

// Whatever its form says, a statement that stops trade is never beyond the offices above its signer.
bool overrules_stop(const ReadView& view, const Context& context,
                    const wire::StatementRecord& statement) {
    return context.has(Change::kStopsEnd) && may_overrule(view, context, statement) &&
           stop_effect(view, context, statement) != StopEffect::kNone;
}

}  // namespace

Verdict EndStatementContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict EndStatementContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Context& context = stage.context;
    const Fact named = fact("statement", stage.operation.statement());
    const auto statement = find_statement(view, stage.operation.statement());
    if (!statement) {
        return refuse(Code::kNoSuchStatement, {named});
    }
    const auto row =
        find_row(view, context.height, "form", statement->terms().form()).value_or(wire::RuleRow());
    const wire::Form& form = row.form();
    if (Verdict ender = check_ender(view, context, form, *statement);
        ender.refused() && !overrules_stop(view, context, *statement)) {
        return ender;
    }
    const StatementStatus status = statement_status(view, context.time, *statement);
    return is_live(status)
               ? kPass
               : refuse(Code::kStatementClosed, {named, fact("status", name_of(status))});
}

Outcome EndStatementContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto statement = find_statement(overlay, stage.operation.statement());
    end_statement(overlay, stage.context, *statement, stage.operation.reason());
    return {
        statement->id(),
        {fact("form", statement->terms().form()), fact("subject", statement->terms().subject())}};
}

}  // namespace sanquan::contracts
