// The kinds of commitment (contracts/parties/commitments.h): which writes begin one, and how long it can be kept. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/doors/passage.h"

namespace sanquan::contracts {

struct Commitment {
    std::string asset;  // these three as far as it has them
    std::string other_side;
    wire::Money price = {};
};

// Nothing unless the commitment is the party's, and still acts or would do so again if it were kept.
std::optional<Commitment> find_commitment(const ReadView& view, TimeMs time,
                                          const std::string& party, const std::string& name);

// Whether its seller put the listing on sale, or back on sale.
bool is_put_on_sale(const Written<wire::ListingRecord>& listing);
// Whether its seller has just bound itself to the price.
bool is_price_concluded(const Written<wire::NegotiationRecord>& talks);

// Notes the keys of what the operation began. kEndedWithKey if it carried on something that has ended.
Verdict track_commitments(Passage& passage);

}  // namespace sanquan::contracts
