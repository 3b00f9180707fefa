// Drafts: operations that several organisations sign over days, longer than a transaction stays valid (D4).
//
// The last signature does them, all or none, as if the submitter sent them with every signer beside it.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// BOUND: an encoded SubmitDraft; with signatures and reason its record stays below the largest state value.
constexpr std::size_t kDraftBytesMax = 60U << 10U;
constexpr int kDraftSignersMax = 16;
constexpr int kDraftOperationsMax = 32;

// The draft while it can still be signed or cancelled; else `verdict` says why not: kDraftUnknown, kDraftClosed.
std::optional<wire::DraftRecord> open_draft(const ReadView& view, ByteView id, Verdict& verdict);

// What the submitter wrote.
wire::SubmitDraft terms_of(const wire::DraftRecord& draft);

bool lacks_one_signature(const wire::SubmitDraft& terms, const wire::DraftRecord& draft);

// The submitter and the signers.
std::set<std::string> parties_of(const wire::SubmitDraft& terms, const wire::DraftRecord& draft);

// The organisations whose keys the draft would replace, and which may object (contracts/parties/recovery.h).
std::set<std::string> recovered_by(const ReadView& view, const Context& context,
                                   const wire::DraftRecord& draft);

// The context in which the last signature runs the draft's operation `index`. It refers to `draft` and `parties`.
Context context_in_draft(const Context& context, const wire::DraftRecord& draft,
                         const std::set<std::string>& parties, int index);

}  // namespace sanquan::contracts
