// A private offer is a negotiation that its seller began and concluded alone, for a limited time. Pure.
#pragma once

#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/parties/commitments.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {

// Null for a negotiation that its buyer began.
inline Shared<wire::PrivateOfferRecord> find_private_offer(const ReadView& view,
                                                           std::string_view negotiation) {
    return peek<tables::PrivateOffer>(view, negotiation);
}

// For any negotiation that exists: kEndedWithKey, kOfferEnded.
inline Verdict require_offer_open(const ReadView& view, const Context& context,
                                  std::string_view negotiation) {
    SANQUAN_TRY_PASS(require_commitment(
        view, context.time, peek_existing<tables::Negotiation>(view, negotiation)->provider(),
        keys::negotiation(negotiation)));
    const auto offer = find_private_offer(view, negotiation);
    return !offer || context.time.value < offer->valid_until_ms()
               ? kPass
               : refuse(Code::kOfferEnded, {fact("negotiation", negotiation),
                                            fact("until", TimeMs{offer->valid_until_ms()})});
}

}  // namespace sanquan::contracts
