// Where a tender stands, for its public page and for the inboxes of its parties. Pure.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::reports {

class Agenda;

enum class TenderStage : std::uint8_t {
    kNotice,
    kBidding,
    kRevealing,
    kDeciding,
    kVoid,  // it has no bid, or the time for an award has passed
    kAwarded,
    kCancelled,
};

// The end of the time for an award; 0 under rules that set none.
std::uint64_t award_ends_ms(const ReadView& state, const contracts::Context& now,
                            const wire::TenderRecord& tender);

TenderStage tender_stage(const ReadView& state, const contracts::Context& now,
                         const wire::TenderRecord& tender);

// Bids to reveal, tenders to decide, and their results.
Status add_tender_duties(Agenda& agenda);

}  // namespace sanquan::reports
