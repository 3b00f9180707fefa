// Trading mandates: a party lets an exchange trade for it within limits, so that a batch is signed
// once (D4).
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

enum class Side : std::uint8_t { kBuy, kSell };

// When the mandate was taken back, by its grantor or by the claim that gave the grantor new keys; 0: it was not.
std::uint64_t ended_ms(const wire::MandateRecord& mandate, const wire::OrganisationRecord& grantor);

// A sale, as far as mandates judge it.
struct Deal {
    ByteView asset;
    const wire::Money& price;
    TimeMs changed;        // the buyer's last_unseen_change
    bool limits_required;  // mandate.limits_required
};

// `party` can act and agreed to the deal: it signed, or the sender is an exchange with a mandate of the party that covers the
// deal. A refusal explains the nearest miss: kMandateMissing, kMandateRevoked, kMandateExpired, kMandateAsset,
// kMandateUnlimited, kMandatePrice, kMandateTotal, kSaleChanged, or a code of require_signer.
Verdict require_consent(const ReadView& view, const Context& context, ByteView party, Side side,
                        const Deal& deal);

// Whether the sender buys for `buyer` under its mandates, and one of those has a total.
bool buys_against_total(const ReadView& view, const Context& context, const std::string& buyer);
// Takes the price off the total of the mandate that covers the purchase. Requires buys_against_total.
void spend_mandate(Overlay& overlay, const Context& context, ByteView buyer, const Deal& deal);

}  // namespace sanquan::contracts
