// Keeps an exchange from acting in the name of companies that never agreed.
//
// The registry asks for each operation whose row names kIdentities, in drafts too. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Everybody who owns, sells, bids or objects by `operation` is confirmed, and co-owners signed what an exchange registers
// for them: kPartyUnconfirmed, kOwnerSignatureMissing. The operation's own contract has accepted it.
Verdict check_identities(const wire::Operation& operation, const Context& context,
                         const ReadView& view);

}  // namespace sanquan::contracts
