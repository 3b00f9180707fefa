// The times when a buyer could not download a file, although neither the asset nor its seller was
// stopped. Either an office had stopped that edition, or its server was unavailable. Pure.
//
// The postconditions on stops record the stops of editions and hosts, and clock.h extends paid
// licences by them. The mark "undeliverable" and a withdrawn service only pause a subscription's
// inspection weeks.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/hosting.pb.h"

namespace sanquan::contracts {

// Returns the times when an office had stopped this content. Once a correction has replaced it, the
// correction's stops count instead. `number` is the content's edition, or 0 if it has no record.
Spans stops_of_edition(const ReadView& view, std::string_view code, ByteView content,
                       std::uint32_t number);

// The key of the role that the host's offer rests on.
Bytes hosting_role(std::string_view host, const wire::HostServiceRecord& offer);

// When the host was frozen, or had no role or no offer.
Spans stops_of_host(const ReadView& view, TimeMs now, std::string_view host);

// When the seller's host could not deliver the asset, or had left without another server following it.
Spans stops_of_hosting(const ReadView& view, TimeMs now, std::string_view code,
                       std::string_view seller);

// When the seller's asset had the mark "undeliverable".
Spans marked_spans(const ReadView& view, std::string_view code, std::string_view seller);

// Removes that mark, if there is one, and remembers its time.
void clear_undeliverable(Overlay& overlay, const Context& context, std::string_view code,
                         std::string_view seller);

// From each withdrawal of the seller's own service until it published one again, or chose a host.
Spans withdrawn_spans(const ReadView& view, std::string_view seller);
void note_service_withdrawn(Overlay& overlay, const Context& context, std::string_view seller);
void note_service_resumed(Overlay& overlay, const Context& context, std::string_view seller);

// When the organisation owned the series, and had a service or a host for it that was neither stopped nor marked.
Spans spans_served_as_owner(const ReadView& view, TimeMs now, std::string_view code,
                            std::string_view owner);
// These record the history that spans_served_as_owner needs, when a server or the owners change.
void note_past_service(Overlay& overlay, const Context& context, std::string_view seller,
                       std::uint64_t since_ms);
void note_past_hosting(Overlay& overlay, const Context& context, const wire::HostedRecord& hosted);
void note_series_owners(Overlay& overlay, const Context& context, std::string_view code,
                        const wire::AssetRecord& before, const wire::AssetRecord& after);

}  // namespace sanquan::contracts
