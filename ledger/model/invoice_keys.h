// The keys of the records in invoice.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes vat(ByteView listing_or_party) { return join({"vat", listing_or_party}); }
inline Bytes vat_exemption(ByteView listing_or_party) {
    return join({"vat-exemption", listing_or_party});
}
inline Bytes invoice(ByteView issuer, ByteView month, ByteView customer, ByteView number) {
    return join({"invoice", issuer, month, customer, number});
}
inline Bytes invoice_number(ByteView issuer, ByteView number) {
    return join({"invoice-number", issuer, number});
}

}  // namespace sanquan::keys
