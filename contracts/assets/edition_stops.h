// Lets the parties appeal when an authority has stopped one edition of a series. From rules version
// 5 on, the procedure is the same as for other stops (named_stops.h). Pure.
//
// The stop's name is the state key of the edition. The stop also applies to every other asset that
// has the same bytes. One impartial member of the leading group decides the appeal. The state of
// the appeal is copied into the edition's record, because some programs read only that record.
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

// Returns the key of the stop's case (policy/stop_cases.h). It contains the content's digest, so
// that an overruled office cannot stop the same bytes again under another edition number.
Bytes edition_case_key(const wire::EditionRecord& stopped);

std::optional<Stop> find_edition_stop(const ReadView& view, std::string_view name);
wire::EditionRecord edition_of_stop(const ReadView& view, const Stop& stop);

// The name under which the parties of the edition's asset appeal; empty if nothing stops the edition.
std::string edition_stop_name(const ReadView& view, const wire::EditionRecord& edition);
// Those names for the asset's content and editions. It reads every edition, so only views call it.
std::set<std::string> edition_stop_names(const ReadView& view, const std::string& code);

// Whether the sender may decide the appeal. It must be a member of the leading group that neither
// ordered the stop nor owns a share of the asset.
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
