// What a statement needs of the one that it answers, and what it does to it.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// The operation answers a statement exactly when its form does, and one of the right form and subject:
// kAnswerMismatch, kNoSuchStatement.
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
