#include "client/cli/shell/zone_option.h"

#include <ctime>
#include <string>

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
