// Ends the standing offers and authorisations that a key has signed when that key is removed. For
// example, a listing stops selling when the key of the employee who made it is revoked. An
// administrator can keep such a commitment with KeepCommitments. Pure.
//
// A commitment is a listing, an agreed price, a meter, a signature on a draft, a mandate, a proposed agreement or a payout
// account. Its name is the key of its record. It ends when a team key that began it is revoked or expires, and when offices
// replace all keys. Nothing is rewritten then, so a removal costs the same however much the key began; the rule that would
// carry a commitment out asks here. The tables are empty before rules version 5, so no reader tests the version.
#pragma once

#include <optional>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts {

// BOUND: names in one KeepCommitments.
inline constexpr int kKeptCommitmentsMax = 64;

// When the commitment ended or will end with a key, as things stand.
std::optional<TimeMs> commitment_end(const ReadView& view, ByteView party, ByteView name);

// kEndedWithKey.
Verdict require_commitment(const ReadView& view, TimeMs time, ByteView party, ByteView name);

// Ties the commitment to the team keys that sign for `party` now, instead of any earlier ones.
void note_commitment(Overlay& overlay, const Context& context, const std::string& party,
                     ByteView name);

// Returns the name of a payout account's commitment. It ends with the account's digest, because one
// record holds both the present account and the next.
Bytes account_commitment(ByteView member, ByteView currency, ByteView account);
ByteView currency_of_account(ByteView name);

// The member's accounts, without a change that ended with its key while it waited. Nothing if it has registered none.
std::optional<wire::BankAccountRecord> accounts_of(const ReadView& view, TimeMs time,
                                                   ByteView member, ByteView currency);

// kEndedWithKey if the payout goes to an account that has ended.
Verdict require_payout_account(const ReadView& view, TimeMs time, const wire::PayoutRecord& payout);

}  // namespace sanquan::contracts
