// Times as people read and write them, always in a stated zone. For the gateway and the CLI; pure, any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan {

// A fixed offset from UTC. The default is Beijing time, as in the API.
struct Zone {
    int minutes_east = 8 * 60;
};

// Reads "+08:00", "-05:30" or "Z".
std::optional<Zone> parse_zone_offset(std::string_view text);

// "+08:00"
std::string zone_text(Zone zone);

// "2027-01-31". A later day than 9999-12-31 is written as that day.
std::string date_text(TimeMs time, Zone zone);

// "2027-01-31 23:59:59", for a table that states its zone once. It is for people only, because from 9999-12-31 00:00 UTC
// on it is ">9999-12-30".
std::string clock_text(TimeMs time, Zone zone);

// As above, but a later time is written as that instant, for spreadsheets.
std::string clamped_clock_text(TimeMs time, Zone zone);

// "2027-01-31 23:59:59 +08:00"
std::string time_text(TimeMs time, Zone zone);

// As above for a time in RFC 3339; nothing for any other text.
std::optional<std::string> local_time_text(std::string_view rfc3339, Zone zone);

// "2027-01-31T23:59:59.999+08:00", for programs. It is always valid: a later time becomes the end of the year 9999.
std::string rfc3339_text(TimeMs time, Zone zone);

// Reads RFC 3339 as milliseconds since 1970, which are negative before it. Finer fractions are cut off.
std::optional<std::int64_t> parse_rfc3339_ms(std::string_view text);

// Reads "30d", "12h", "15m", "90s" or "250ms".
std::optional<std::uint64_t> parse_duration_ms(std::string_view text);

// "3 d 12 h", "3 天 12 小时"; exact.
std::string duration_text(std::uint64_t duration_ms, bool chinese);

// "3 d 4 h", "12 min 5 s", "0 s": the two largest units, down to seconds.
std::string rough_duration_text(std::uint64_t duration_ms, bool chinese);

// Which millisecond of a day a bare date stands for.
enum class DayEdge { kStart, kEnd };

// Reads "2027-01-31", "today", "yesterday", "tomorrow" (or 今天, 昨天, 明天), "2027-01-31 18:00[:00]", RFC 3339,
// "+30d", "-12h" (s, m, h, d) or milliseconds since 1970. Only relative forms call `now`. kBadRequest.
Result<TimeMs> parse_time(std::string_view text, Zone zone, DayEdge edge,
                          const std::function<TimeMs()>& now);

}  // namespace sanquan
