// Computes when a paid licence ends. The licence is extended by the time during which the ledger
// refused its use through no fault of the buyer. Such a time is a "stop". Pure.
//
// The licence's clock pauses while:
//
//  - the asset is frozen, suspended, objected to, cancelled or without a certificate;
//  - a verdict, a statement or a withdrawal of consent stops its data, or a source or an asset with
//    the same content is stopped;
//  - the seller or the holder is frozen, or the listing of its priced calls is barred;
//  - the seller's host may not deliver, or has left and no other server has replaced it;
//  - the purchased edition is stopped and not yet corrected, except in a subscription;
//  - the licence is revoked, provided that an appeal later restores it;
//  - a complaint is open, provided that it is later upheld at least in part.
//
// Stops that overlap count once. The holder's own statements and the licence's own constraints add
// no time. The ledger records each stop once (stops.h, data_stops.h, delivery_stops.h), and
// computes a licence's end on demand.
//
// Example: a licence runs from day 0 to day 30. The asset is frozen from day 10 to day 15, and the
// seller from day 13 to day 17. The clock pauses for 7 days, so the licence ends on day 37.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// When the grant's term ends, in milliseconds; kUntilDecided while it waits for a stop without an end.
std::uint64_t paid_until(const ReadView& view, const Context& context, std::string_view id,
                         const wire::GrantRecord& grant);

// Returns the past and future pauses of the paid licence's clock, ascending and without overlap.
Spans stopped_spans(const ReadView& view, const Context& context, std::string_view id,
                    const wire::GrantRecord& licence);

// The same without upheld complaints. The licence regains their time, but its holder could download meanwhile, and the ruling
// alone says what is refunded. The licence was ordered under rules version 6 or later.
Spans barred_spans(const ReadView& view, const Context& context, std::string_view id,
                   const wire::GrantRecord& licence);

// Records that an office's revocation stops the grant from now until `until`. A time in the past
// ends the stop.
void note_revocation_stop(Overlay& overlay, const Context& context, std::string_view id,
                          std::uint64_t until);

// Returns the times when the licence's server was marked "undeliverable". They pause a
// subscription's inspection weeks, but not the licence's clock.
Spans undeliverable_spans(const ReadView& view, const Context& context,
                          const wire::GrantRecord& licence);

// Whether the licence has outlasted its term only because its own file is still stopped. It then
// gives access to no other edition, because that access might never end.
bool only_awaits_its_file(const ReadView& view, const Context& context, std::string_view id);

// Those who sold the asset's paid licences, or serve them in a seller's place.
std::set<std::string> sellers_of_paid_licences(const ReadView& view, std::string_view code);

// For how long the paid licence's clock stood between two moments, in milliseconds.
std::uint64_t stopped_between(const ReadView& view, const Context& context, std::string_view id,
                              const wire::GrantRecord& licence, Span between);

// What past stops add to the end of the order's licence, or will add once it is settled, in milliseconds.
std::uint64_t regained_so_far(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// Returns an upper bound for the end of the asset's paid licences. The owners are bound by their
// sales until then.
std::uint64_t sold_until(const ReadView& view, const Context& context, std::string_view code,
                         const wire::GrantIndexRecord& index);

// Makes sold_until cover a licence that was just granted or restored, including its extension.
void note_settlement(Overlay& overlay, const Context& context, std::string_view grant);

// Extends the licence by the time since the complaint.
void note_upheld_complaint(Overlay& overlay, const Context& context, std::string_view grant,
                           TimeMs complained);

}  // namespace sanquan::contracts
