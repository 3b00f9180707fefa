// Tenders: notice, sealed bids, reveal, one award that makes a franchise.
//
//   opened --notice--> bids_open --sealed bids--> bids_close --reveal--> reveal_ends --> awarded |
//   cancelled
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

// The tender `id`, which is open; else `verdict` is kTenderUnknown or kTenderClosed.
std::optional<wire::TenderRecord> open_tender(const ReadView& view, ByteView id, Verdict& verdict);

// The moment from which the bids bind nobody and the tender can only be cancelled.
TimeMs award_deadline(const ReadView& view, const Context& context,
                      const wire::TenderRecord& tender);

// The sender opened this tender and is still the authority of its sector: kNotOrganiser. Once the organiser has lost that role
// or missed the deadline, an authority that has not bid may stand in.
Verdict require_organiser(const ReadView& view, const Context& context, ByteView id,
                          const wire::TenderRecord& tender);

}  // namespace sanquan::contracts
