// What a series' frequency promises, as a buyer in Beijing reads it.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace sanquan::referee {

using Ms = std::int64_t;

constexpr Ms kOneSecond = 1'000;
constexpr Ms kOneHour = 3'600 * kOneSecond;
constexpr Ms kOneDay = 24 * kOneHour;
constexpr Ms kOneWeek = 7 * kOneDay;
constexpr Ms kNever = INT64_MAX / 4;

// Each day is named by the moment at which it begins.
struct Holidays {
    std::set<Ms> days_off;
    std::set<Ms> workdays;

    bool operator==(const Holidays&) const = default;
};

struct Frequency {
    Ms length = 0;  // of the shortest period; 0 if nothing is promised
    int months = 0;
    bool skips_days_off = false;
    Holidays holidays = {};

    bool operator==(const Frequency&) const = default;

    [[nodiscard]] std::int64_t period_at(Ms moment) const;
    [[nodiscard]] Ms begin_of(std::int64_t period) const;
    [[nodiscard]] bool promises(Ms moment) const;
    [[nodiscard]] Ms promised_in(Ms from, Ms until) const;
    // The end of the next promised period after the one that holds this moment.
    [[nodiscard]] Ms due_of(Ms moment) const;
    // How many periods a term can hold, wherever it begins.
    [[nodiscard]] double fewest_in(Ms term) const;
    [[nodiscard]] double most_in(Ms term) const;
};

Frequency read_frequency(const std::string& periodicity);
// The moment of an edition's date that lies nearest to its recording.
Ms read_date(const std::string& date, Ms recorded);

}  // namespace sanquan::referee
