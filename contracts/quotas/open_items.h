// Bounds the negotiations, drafts and uncertified assets that an ordinary member leaves open.
//
// An item counts only against the member that began it, so nobody can use up another's places. When a member needs a place,
// an expired item gives way: a negotiation or draft is deleted with its reference, and an asset stays but no longer counts.
// The registry calls this after the accepted operations whose rows name it, in drafts too. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Gives a place to `subject` if the operation opened it, and frees its place if the operation closed it. After
// kTooManyOpen the caller rolls the operation back.
Verdict track_open_items(const wire::Operation& operation, const std::string& subject,
                         const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
