// One clock: a paid licence gains the time for which the ledger refused its use through no fault of the buyer. Pure.
//
// The clock stands while
//
//   the asset is frozen, suspended, objected to, cancelled or without a certificate;
//   a verdict, a statement or a withdrawal of consent stops its data, or a source or the same content is stopped;
//   the seller or the holder is frozen, or the listing of its priced calls is barred;
//   its host may not deliver, or has left without another server following it;
//   the edition that it bought is stopped and not yet corrected, unless it is a subscription;
//   the licence is revoked, if an appeal restores it;
//   a complaint is open, if it is upheld at least in part.
//
// Stops that overlap count once. The holder's own statements and the licence's own constraints add nothing.
// The ledger records each stop once (stops.h, data_stops.h, delivery_stops.h), and works out a licence's end when somebody asks.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/rights/stops.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// When the grant's term ends, in milliseconds; kUntilDecided while it waits for a stop without an end.
std::uint64_t paid_until(const ReadView& view, const Context& context, std::string_view id,
                         const wire::GrantRecord& grant);

// When the paid licence's clock stood or will stand, ascending and without overlap.
Spans stopped_spans(const ReadView& view, const Context& context, std::string_view id,
                    const wire::GrantRecord& licence);

// The same without upheld complaints. The licence regains their time, but its holder could download meanwhile, and the ruling
// alone says what is refunded. The licence was ordered under rules version 6 or later.
Spans barred_spans(const ReadView& view, const Context& context, std::string_view id,
                   const wire::GrantRecord& licence);

// From now on an office's revocation stops the grant until `until`, which may have passed.
void note_revocation_stop(Overlay& overlay, const Context& context, std::string_view id,
                          std::uint64_t until);

// When its server had the mark "undeliverable". The clock runs meanwhile, but the weeks of a subscription's editions do not.
Spans undeliverable_spans(const ReadView& view, const Context& context,
                          const wire::GrantRecord& licence);

// Whether the licence would have ended but for a stop of its file that still runs. It then gives no other edition either,
// because it would otherwise give them for ever.
bool only_awaits_its_file(const ReadView& view, const Context& context, std::string_view id);

// Those who sold the asset's paid licences, or serve them in a seller's place.
std::set<std::string> sellers_of_paid_licences(const ReadView& view, std::string_view code);

// For how long the paid licence's clock stood between two moments, in milliseconds.
std::uint64_t stopped_between(const ReadView& view, const Context& context, std::string_view id,
                              const wire::GrantRecord& licence, Span between);

// What past stops add to the end of the order's licence, or will add once it is settled, in milliseconds.
std::uint64_t regained_so_far(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// Until when the asset's paid licences bind its owners.
std::uint64_t sold_until(const ReadView& view, const Context& context, std::string_view code,
                         const wire::GrantIndexRecord& index);

// Binds the owners for a licence that was just given or restored, with the time that it has gained.
void note_settlement(Overlay& overlay, const Context& context, std::string_view grant);

// Gives the licence the time since the complaint.
void note_upheld_complaint(Overlay& overlay, const Context& context, std::string_view grant,
                           TimeMs complained);

}  // namespace sanquan::contracts
