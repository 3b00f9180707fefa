// The appeal against a stop, which AppealStop and ChangeEdition share. Pure.
#pragma once

#include <string>

#include "contracts/assets/named_stops.h"
#include "contracts/core/contract.h"

namespace sanquan::contracts {

// kStopAppellant, kStopAppealed.
Verdict check_stop_appeal(const ReadView& view, const Context& context, const Stop& stop);

// Records the sender's appeal. `evidence` is a digest, or empty.
Outcome record_stop_appeal(Overlay& overlay, const Context& context, const Stop& stop,
                           const std::string& reason, const Bytes& evidence);

}  // namespace sanquan::contracts
