// An office's stop of one edition. From rules version 5 on it is a stop like any other (named_stops.h). Pure.
//
// Its name is the edition's key. It bars the same bytes in every asset, so those assets inherit it. One impartial member of the
// leading group decides on it. The edition's own record repeats how the appeal stands, for programs that read only that.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/assets/named_stops.h"
#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

// BOUND: the appeals that a series' record lists.
inline constexpr int kAppealedEditionsMax = 64;

// The edition, of whichever asset, whose stop bars this content. Null if there is none.
Shared<wire::EditionRecord> edition_that_bars(const ReadView& view, ByteView content);

// The case follows the bytes, so that an overruled office cannot stop them again under another number.
Bytes edition_case_key(const wire::EditionRecord& stopped);

std::optional<Stop> find_edition_stop(const ReadView& view, std::string_view name);
wire::EditionRecord edition_of_stop(const ReadView& view, const Stop& stop);

// The name under which the parties of the edition's asset appeal; empty if nothing stops the edition.
std::string edition_stop_name(const ReadView& view, const wire::EditionRecord& edition);
// Those names for the asset's content and editions. It reads every edition, so only views call it.
std::set<std::string> edition_stop_names(const ReadView& view, const std::string& code);

// Nobody hears the appeal against its own stop, or about its own asset.
bool hears_edition_appeal(const ReadView& view, const Context& context,
                          const wire::EditionRecord& edition);

// Ends the stop and its bar. The edition waits again, and the caller stores it.
void clear_edition_stop(Overlay& overlay, wire::EditionRecord& edition);

// Copies the stop's open appeal into the edition's record, if there is one and the series has room to list it.
void show_edition_appeal(Overlay& overlay, const Context& context, const Stop& stop);
// Carries out the leading group's decision.
void decide_edition_stop(Overlay& overlay, const Context& context, const Stop& stop, bool uphold);

// Adds the offices that stopped the edition `replaced`, its original or its newest correction. 0 names no edition.
std::vector<wire::Role> with_stopping_offices(const ReadView& view, const Context& context,
                                              const std::string& code, std::uint32_t replaced,
                                              std::vector<wire::Role> offices);

}  // namespace sanquan::contracts
