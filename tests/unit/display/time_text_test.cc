// Goal: times for programs are valid at every limit, and the rules' calendar is right. Method: limits, and std::chrono as a reference.
#include "ledger/display/time_text.h"

#include <chrono>

#include "ledger/base/calendar.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

TEST_CASE("time text: the rules' calendar agrees with the standard library", "[display]") {
    int wrong = 0;
    for (int year = 0; year <= 9'999; ++year) {
        for (unsigned month = 1; month <= 12; ++month) {
            const auto end =
                std::chrono::year(year) / std::chrono::month(month) / std::chrono::last;
            const int days = days_in_month(year, month);
            const auto number = std::chrono::sys_days(end).time_since_epoch().count();
            wrong += std::chrono::day(static_cast<unsigned>(days)) != end.day() ? 1 : 0;
            wrong += year > 0 && days_since_epoch(year, month, days) != number ? 1 : 0;
        }
    }
    CHECK(wrong == 0);
}

TEST_CASE("time text: RFC 3339 reads back in every zone until the year 9999 ends", "[display]") {
    for (const std::string offset : {"+00:00", "+08:00", "-05:30", "+23:59", "-23:59"}) {
        const Zone zone = parse_zone_offset(offset).value_or(Zone{1});
        const std::string end = "9999-12-31T23:59:59.999" + offset;
        const auto last = static_cast<std::uint64_t>(parse_rfc3339_ms(end).value_or(0));
        for (const std::uint64_t time : {std::uint64_t{1}, last - 86'400'000, last - 1, last}) {
            CHECK(parse_rfc3339_ms(rfc3339_text({time}, zone)) == static_cast<std::int64_t>(time));
        }
        CHECK(rfc3339_text({last + 1}, zone) == end);
        CHECK(rfc3339_text({UINT64_MAX}, zone) == end);
        CHECK(date_text({last}, zone) == "9999-12-31");
    }
    CHECK(clock_text({UINT64_MAX}, {}) == ">9999-12-30");
    CHECK(clamped_clock_text({UINT64_MAX}, {}) == "9999-12-31 08:00:00");
}

TEST_CASE("time text: fractions, zones and rough durations", "[display]") {
    CHECK(parse_rfc3339_ms("1970-01-01T00:00:00.5Z") == 500);
    CHECK(parse_rfc3339_ms("1969-12-31T23:59:59.12399Z") == -877);
    for (const char* offset : {"", "+8", "+24:00", ".5Z"}) {
        CHECK_FALSE(parse_zone_offset(offset).has_value());
    }
    CHECK(rough_duration_text(999, false) == "0 s");
    CHECK(rough_duration_text(59'999, false) == "59 s");
    CHECK(rough_duration_text(725'000, true) == "12 分钟 5 秒");
    CHECK(rough_duration_text(259'260'000, false) == "3 d 0 h");
}

}  // namespace
}  // namespace sanquan
