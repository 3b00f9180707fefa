// What steps, tasks and reports all ask about a series and its editions. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::steps {

// The approvals that live data still needs as a series. Other data, and any before rules version 4, needs none.
struct SeriesLacks {
    bool grading = false;
    bool review = false;
};
SeriesLacks series_lacks(const ReadView& state, const contracts::Context& now,
                         const std::string& code);

// Since when the series' next edition is late, in milliseconds; 0 if it is not.
std::uint64_t overdue_since_ms(const ReadView& state, const std::string& code, TimeMs now);

// BOUND: a listing or an edition looks at this many editions for repeated bytes.
inline constexpr std::uint32_t kRecentEditions = 20;

// How many of the `newest` editions have the bytes of an earlier one among them. Corrections do not count.
std::uint32_t count_repeats(const ReadView& state, const std::string& code, std::uint32_t newest);

// The nearest recent edition whose bytes this one repeats; 0 if there is none, or if this is a correction.
std::uint32_t repeated_edition(const ReadView& state, const wire::EditionRecord& edition);

// Whether the sender holds the role, for the asset's sector if the role has sectors.
bool holds_office_for(const ReadView& state, const contracts::Context& office,
                      const std::string& code, wire::Role role);

wire::Operation edition_approval(const std::string& code, std::uint32_t number);

// Whether this waiting edition, or the appeal against its stop, is the sender's to decide now.
bool may_decide_edition(const ReadView& state, const contracts::Context& office,
                        const std::string& code, std::uint32_t number);

}  // namespace sanquan::steps
