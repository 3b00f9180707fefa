// `sell --updates`: what differs when the asset is a series, whose owners go on publishing editions.
#pragma once

#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

// Reads --updates, --date, --history, --plan and --trial. kBadRequest.
Status read_series_terms(const Session& session, const SellingParty& party, Sale& sale);

// The identifier of a new dataset. That of a series has no date, so that tomorrow's file finds the same asset.
std::string usual_identifier(const Sale& sale);

// Finds out whether the asset is a series, and whether the file is its content or one of its editions.
Status read_series(const SellingParty& party, Ledger& ledger, Sale& sale);

// Remembers the size, name and date of the registered file, which may be overwritten before the offices approve.
void note_first_edition(const Session& session, TimeMs now, Sale& sale);

// Whether the asset is a series, or this run makes it one.
bool is_series(const Sale& sale);
// Whether this run asks for a frequency that the registered asset does not have.
bool will_revise_frequency(const Sale& sale);
// Whether the offices have yet to approve the series as this run describes it.
bool awaits_series_approval(const Sale& sale);

// The owners' revision that makes the asset a series, or changes its frequency.
wire::Operation frequency_revision(const Sale& sale);
// Edition 1 of a series that has passed the offices and has no edition on record.
bool lacks_first_edition(const Sale& sale);
wire::Operation first_edition(const Sale& sale);

// Gives the delivery service its own copy of a series' file.
Status keep_series_file(const Session& session, const SellingParty& party, const Sale& sale);

}  // namespace sanquan::trade
