// The value of --zone. It may ask for the machine's own zone, so it stands outside ledger/display. Any thread.

#include <ctime>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

Result<Zone> parse_zone(std::string_view text) {
    if (text == "local") {
        const std::time_t now = std::time(nullptr);
        std::tm parts{};
        ::localtime_r(&now, &parts);
        return Zone{static_cast<int>(parts.tm_gmtoff / 60)};
    }
    const auto zone = parse_zone_offset(text == "UTC" ? "Z" : text);
    if (!zone) {
        return fail(Code::kBadRequest,
                    std::string(text) + " is not a zone; write +08:00, UTC or local");
    }
    return *zone;
}

}  // namespace sanquan::cli
