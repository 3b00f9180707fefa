// Recognises the writes that begin a commitment (contracts/parties/commitments.h), and says whether
// an administrator can still keep one. Keeping has no time limit of its own: it depends on the
// state of the listing, meter or other record. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts {

struct Commitment {
    std::string asset;  // these three as far as it has them
    std::string other_side;
    wire::Money price = {};
};

// Returns the party's commitment of that name if it is in effect, or would be once it is kept.
std::optional<Commitment> find_commitment(const ReadView& view, TimeMs time,
                                          const std::string& party, const std::string& name);

// Whether its seller put the listing on sale, or back on sale.
bool is_put_on_sale(const Written<wire::ListingRecord>& listing);
// Whether its seller has just bound itself to the price.
bool is_price_concluded(const Written<wire::NegotiationRecord>& talks);

// Records the signing keys for each commitment that the operation began. Refuses with kEndedWithKey
// if the operation continued a commitment that has ended.
Verdict track_commitments(WriteSet& writes);

}  // namespace sanquan::contracts
