// The state key of the record in sealed.proto, and the forms by which a sealed delivery is offered.
#pragma once

#include <string_view>

#include "ledger/model/state_keys.h"

namespace sanquan {

inline constexpr std::string_view kSealedOfferForm = "sealed-offer";      // about the listing
inline constexpr std::string_view kSealedConsentForm = "sealed-consent";  // about the asset

namespace keys {

inline Bytes sealed_order(ByteView order) { return join({"sealed-order", order}); }

}  // namespace keys
}  // namespace sanquan
