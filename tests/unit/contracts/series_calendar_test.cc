// A date must fall into the period that a person in China would name. The expected moments are written out by their dates.
#include <cstdint>
#include <string>

#include "contracts/rights/editions/calendar.h"
#include "ledger/base/rfc3339.h"
#include "tests/support/catch.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kSeriesDayMs = 86'400'000;

TimeMs in_china(const std::string& time) {
    return TimeMs{static_cast<std::uint64_t>(parse_rfc3339(time + "+08:00").value()) * 1'000};
}

}  // namespace

TEST_CASE("A series' periods follow the calendar in China", "[contracts][calendar]") {
    const auto begins = [](std::uint64_t period_ms) {
        const auto calendar = make_calendar(ChainProfile::kProduction, period_ms, false);
        return period_begin(calendar, period_at(calendar, in_china("2028-05-18T03:20:10")));
    };
    CHECK(begins(1'000) == in_china("2028-05-18T03:00:00"));
    CHECK(begins(kSeriesDayMs) == in_china("2028-05-18T00:00:00"));
    CHECK(begins(7 * kSeriesDayMs) == in_china("2028-05-15T00:00:00"));
    CHECK(begins(7 * kSeriesDayMs / 2) == in_china("2028-05-15T00:00:00"));
    CHECK(begins(31 * kSeriesDayMs / 2) == in_china("2028-05-01T00:00:00"));
    CHECK(begins(93 * kSeriesDayMs) == in_china("2028-04-01T00:00:00"));
    CHECK(begins(366 * kSeriesDayMs) == in_china("2028-01-01T00:00:00"));
    CHECK(make_calendar(ChainProfile::kDemo, 1'000, false).length_ms() == 1'000);
    CHECK_FALSE(has_periods(make_calendar(ChainProfile::kDemo, 0, false)));
}

TEST_CASE("A series' months have neither gaps nor overlaps", "[contracts][calendar]") {
    const auto monthly = make_calendar(ChainProfile::kDemo, 31 * kSeriesDayMs, false);
    for (std::uint64_t month = 1; month <= 4'800; ++month) {
        const TimeMs begins = period_begin(monthly, month);
        REQUIRE(period_at(monthly, begins) == month);
        REQUIRE(period_at(monthly, TimeMs{begins.value - 1}) == month - 1);
    }
}

TEST_CASE("An edition's date means its moment nearest to the recording", "[contracts][calendar]") {
    const TimeMs now = in_china("2028-05-18T03:20:10");
    for (const char* present :
         {"", "2028", "2028-05", "2028-05-18", "2028-05-18T03:20", "2028-05-17T19:20Z",
          "2028-05-17T14:20:10.5-05", "2028-05-18T00:50+0530", "2028-05-18T00:50:10+05:30"}) {
        CAPTURE(present);
        CHECK(dated_moment(present, now) == now);
    }
    CHECK(dated_moment("2028-02", now).value + 1 == in_china("2028-03-01T00:00:00").value);
    CHECK(dated_moment("2024", now).value + 1 == in_china("2025-01-01T00:00:00").value);
    CHECK(dated_moment("9999-12-31", now) == in_china("9999-12-31T00:00:00"));
    CHECK(dated_moment("0000-02-29", now).value == 0);
}

}  // namespace sanquan::contracts
