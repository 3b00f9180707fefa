// Checks that the legs of an agreement fit together. A "leg" is one thing that a party gives: a
// licence, a sum of money or a share of revenue. The mode of a licence's listing says what it needs
// in return:
//
//   AUTHORISE_MODE    nothing, and its seller receives nothing in the whole agreement
//   EXCHANGE_MODE     a licence from an EXCHANGE_MODE listing of the other party
//   TRADE_MODE        a money leg of the listed price
//   COOPERATION_MODE  a revenue leg
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/agreement.pb.h"

namespace sanquan::contracts {

// The shape alone: kLegsMismatch, kBadShares, and the codes of check_price and check_digest.
Verdict check_legs(const wire::ProposeAgreement& offer);

// Fills in the licences and the mode of `agreement`, whose parties are set.
// kLegsMismatch, kPriceMismatch, kListingUnknown, and the codes of require_open.
Verdict match_legs(const wire::ProposeAgreement& offer, const Context& context,
                   const ReadView& view, wire::AgreementRecord& agreement);

}  // namespace sanquan::contracts
