// What the buyer and the seller of calls must compute alike. docs/reference/delivery-protocol.md describes the protocol.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/base/amount.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/model/chain.h"

namespace sanquan {

// The meter's key signs this to let the seller claim up to `total` calls.
inline Bytes total_message(const ChainId& chain, ByteView meter, std::uint64_t total) {
    return domain_message("meter-total", chain, Bytes(meter) + '\n' + std::to_string(total));
}

// SECURITY: a claim puts a signed total on the ledger, so a total cannot show who calls. This signature does, and only the
// server with that TLS key sees it.
inline Bytes pass_message(const ChainId& chain, ByteView meter, ByteView tls_key) {
    return domain_message("meter-pass", chain, Bytes(meter) + '\n' + Bytes(tls_key));
}

// The registered content of an API, which has no file. With the seller in it, no two sellers' APIs count as copies.
inline Bytes api_fingerprint(const Chain& chain, ByteView seller, ByteView name) {
    using namespace std::string_view_literals;
    return hash(chain.content_hash(), {"sanquan/api/v1\0"sv, seller, "\n", name}).bytes();
}

// The price of a meter's first `calls` calls, rounded up to a minor unit; kAmountOverflow.
// Example: at 50 fen per 1,000 calls, the first 1 to 20 calls cost 1 fen in all, and 21 cost 2.
inline Result<Amount> cost_of_calls(const wire::CallOffer& offer, std::uint64_t calls) {
    if (offer.per_calls() == 0) {
        return Amount();
    }
    SANQUAN_TRY_ASSIGN(const Amount price, Amount::decode(offer.price().amount()));
    SANQUAN_TRY_ASSIGN(const Amount exact, price.times(calls));
    SANQUAN_TRY_ASSIGN(const Amount raised, exact.plus(Amount(offer.per_calls() - 1)));
    return raised.divided_by(offer.per_calls());
}

}  // namespace sanquan
