// An `account-decision` closes a request for a deposit, a withdrawal or membership, but moves no money and grants no role.
// So `attest` sends it together with what was asked for, or after that has been done. A request closes only once, which
// keeps a repeated command from paying again.
#pragma once

#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

bool approves_account_request(const wire::MakeStatement& terms);

// With `carries_out`, sends the decision and what it approves as one. Otherwise sends the decision alone if the ledger shows
// that the request was met. If not, a person gets kMissingField and a script a warning. Released scripts book by hand before or after they
// decide, so booking without being told to would pay twice.
Status send_account_decision(Context& context, const wire::Operation& decision, bool carries_out,
                             const SendOptions& sending);

}  // namespace sanquan::cli
