// What follows from a server's report that it lacks a file: which offers stop, and who is told. Pure.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/base/result.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::reports {

class Agenda;

// Whether a new order would pay for the reported edition. A server reports the newest that it lacks, or 0 for the asset's only file.
bool sells_edition(const ReadView& view, const contracts::Context& now,
                   const wire::ListingRecord& listing, std::uint32_t number);

// For the seller and its host. It reads the agenda's notes.
Status add_stock_duties(Agenda& agenda);

}  // namespace sanquan::reports
