// EndStatement 终止声明: its signer, somebody whom its form names, or a supervisor ends a statement early. The record stays.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/answers.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"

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
    if (context.sender == statement->signer()) {
        if (binds_signer(form)) {
            return refuse(Code::kStatementIrrevocable, {named});
        }
    } else if (const bool is_ender =
                   is_actor(view, context, *statement, form.enders(), context.sender);
               !is_ender && !succeeds_signer(view, context, form, *statement)) {
        return refuse(Code::kStatementSigner, {fact("sender", context.sender), named});
    } else if ((form.unrelated() || !is_ender) &&
               has_interest(view, context, *statement, context.sender)) {
        return refuse(Code::kStatementRelated, {fact("sender", context.sender), named});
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
