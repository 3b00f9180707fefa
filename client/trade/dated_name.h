// The date in the name of a file of a series, such as rain-2026-12-27.csv. Pure.
#pragma once

#include <cstdint>
#include <string>

namespace sanquan::trade {

// "2026-12-27" or "2026-12"; empty if the name has no real date. It also reads 20261227, 2026_12_27 and 2026年12月27日.
std::string date_in_name(const std::string& file_name);

// The same for a series whose periods last so many months, or 0. If they are months, it also reads 202703 and March-2027.
// If they are longer, 2027Q1, Q1-2027 and 2027年第一季度 give the quarter's last month.
std::string period_in_name(const std::string& file_name, std::uint64_t months);

// What the files of one series have in common: the name without its date and ending, such as "rain". It may be empty.
std::string name_without_date(const std::string& file_name);

}  // namespace sanquan::trade
