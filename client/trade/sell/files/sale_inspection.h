// What `sell` does with the inside of its file: it stops at identifiers, signs the inspection, and promises columns.
#pragma once

#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

// By the ledger's record, or by --source before the registration.
bool is_declared_personal(const Sale& sale);

// Reads --not-personal, --schema, the dialect and --promise-columns. kBadRequest.
Status read_inspection_choices(const Session& session, const SellingParty& party, Sale& sale);

// Inspects the file, whose fingerprint is known, and the sample.
Status inspect_sale(const Session& session, const SellingParty& party, Sale& sale);

// Adds what the ledger knows, and judges the file and the sample. kUndeclaredIdentifiers, kBadRequest.
Status read_inspections_of_sale(const Session& session, const SellingParty& party, Ledger& ledger,
                                Sale& sale);

// Whether this run makes a series of a table, and the seller has said nothing about a promise.
bool could_promise_columns(const SellingParty& party, const Sale& sale);
// Whether this run makes, changes or withdraws a promise.
bool will_change_promise(const Sale& sale);

// The party signs these alone. kTooLong.
Status add_inspection_moves(const Sale& sale, SaleMoves& moves);

// Notes a signed step and returns true, if it is one of those moves.
bool note_inspection_step(const std::string& step, Sale& sale);

// Names the asset that has this file's bytes without the salt, or with other line ends.
void find_original(const Session& session, const SellingParty& party, Ledger& ledger, Sale& sale);

}  // namespace sanquan::trade
