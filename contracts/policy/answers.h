// Checks and applies a statement that answers an earlier one. The answer's form says what happens
// to the earlier statement: it is closed, decided, ended or left as it is.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// Checks that the operation names an earlier statement if and only if its form is an answer, and
// that this statement has a matching form and subject: kAnswerMismatch, kNoSuchStatement.
Verdict check_answered(const ReadView& view, const wire::Form& form,
                       const wire::MakeStatement& operation);

// The sender may give this answer now: kStatementSigner, kStatementClosed, kAnswersPending.
Verdict check_answer_time(const ReadView& view, const Context& context, const wire::Form& form,
                          const wire::StatementRecord& question, const wire::MakeStatement& answer);

void apply_answer(Overlay& overlay, const Context& context, const wire::Form& form,
                  const wire::StatementRecord& answer);

// Whether the statement's signer is one of the form's signers now.
bool is_signer_entitled(const ReadView& view, const Context& context, const wire::Form& form,
                        const wire::StatementRecord& statement);

}  // namespace sanquan::contracts
