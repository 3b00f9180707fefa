// The value of --zone. It may ask for the machine's own zone, so it stands outside ledger/display. Any thread.
#pragma once

#include <string_view>

#include "ledger/base/result.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {

// "+08:00", "-05:30", "UTC", or "local" for this machine's present offset; kBadRequest.
Result<Zone> parse_zone(std::string_view text);

}  // namespace sanquan::cli
