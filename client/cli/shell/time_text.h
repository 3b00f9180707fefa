// Times as people read and write them, always in a stated zone.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

// A fixed offset from UTC. The default is Beijing time, as in the API.
struct Zone {
    int minutes_east = 8 * 60;
};

// "+08:00", "-05:30", "UTC", or "local" for this machine's present offset; kBadRequest.
Result<Zone> parse_zone(std::string_view text);

// "+08:00"
std::string zone_text(Zone zone);

// "2027-01-31"
std::string date_text(TimeMs time, Zone zone);

// "2027-01-31 23:59:59", for a table that states its zone once.
std::string clock_text(TimeMs time, Zone zone);

// "2027-01-31 23:59:59 +08:00"
std::string time_text(TimeMs time, Zone zone);

// As above for a time in RFC 3339; nothing for any other text.
std::optional<std::string> local_time_text(std::string_view rfc3339, Zone zone);

// "2027-01-31T23:59:59.999+08:00"
std::string rfc3339_text(TimeMs time, Zone zone);

// Reads "30d", "12h", "15m", "90s" or "250ms".
std::optional<std::uint64_t> parse_duration_ms(std::string_view text);

// "3 d 12 h", "3 天 12 小时"; exact.
std::string duration_text(std::uint64_t duration_ms, bool chinese);

// Which millisecond of a day a bare date stands for.
enum class DayEdge { kStart, kEnd };

// Reads "2027-01-31", "today", "yesterday", "tomorrow" (or 今天, 昨天, 明天), "2027-01-31 18:00[:00]", RFC 3339,
// "+30d", "-12h" (s, m, h, d) or milliseconds since 1970. Only relative forms call `now`. kBadRequest.
Result<TimeMs> parse_time(std::string_view text, Zone zone, DayEdge edge,
                          const std::function<TimeMs()>& now);

}  // namespace sanquan::cli
