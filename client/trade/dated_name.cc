#include "client/trade/dated_name.h"

#include <fmt/core.h>

#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>

#include "client/support/pattern.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::trade {
namespace {

struct DatedName {
    std::string date;
    std::string rest;
};

// Six digits alone are more often a number than a month, so a month needs a separator.
DatedName split_dated_name(const std::string& file_name) {
    static const Pattern kDate(
        R"((?:^|[^0-9])(((?:19|20)\d\d)(?:(\d\d)(\d\d)|(?:[-_.]|年)(\d\d?)(?:(?:[-_.]|月)(\d\d?)(?:日)?|月)?))(?![0-9]))");
    const std::string stem = std::filesystem::path(file_name).stem().string();
    const auto match = kDate.find(stem);
    if (!match) {
        return {"", stem};
    }
    std::string date = match->at(2).text;
    for (const std::string& part :
         {match->at(3).text + match->at(5).text, match->at(4).text + match->at(6).text}) {
        if (!part.empty()) {
            date += (part.size() == 1 ? "-0" : "-") + part;
        }
    }
    if (!is_dataset_date(date)) {
        return {"", stem};
    }
    constexpr const char* kJoints = "-_. ";
    const PatternGroup& written = match->at(1);
    std::string before = stem.substr(0, written.offset);
    const std::string after = stem.substr(written.offset + written.text.size());
    before.erase(before.find_last_not_of(kJoints) + 1);
    std::string rest = before + after;
    rest.erase(0, rest.find_first_not_of(kJoints));
    return {date, rest};
}

constexpr std::size_t kMonthsInQuarter = 3;
constexpr std::array kMonthWords = {"jan(?:uary)?", "feb(?:ruary)?", "mar(?:ch)?",
                                    "apr(?:il)?",   "may",           "june?",
                                    "july?",        "aug(?:ust)?",   "sep(?:t|tember)?",
                                    "oct(?:ober)?", "nov(?:ember)?", "dec(?:ember)?"};
constexpr std::array kQuarterNumerals = {"一", "二", "三", "四"};

// That month, if one of the words stands before or behind a year.
std::string month_named_by(const std::string& stem, const std::string& words, std::size_t month) {
    const Pattern named(fmt::format(
        R"((?:^|[^0-9]){0}(?:[-_. ]|年)?(?:{1})(?![0-9a-z])|(?:^|[^0-9a-z])(?:{1})[-_. ]?{0}(?![0-9]))",
        R"(((?:19|20)\d\d))", words));
    const auto match = named.find(stem);
    return match ? fmt::format("{0}{1}-{2:02}", match->at(1).text, match->at(2).text, month) : "";
}

}  // namespace

std::string date_in_name(const std::string& file_name) { return split_dated_name(file_name).date; }

std::string period_in_name(const std::string& file_name, std::uint64_t months) {
    const std::string stem =
        boost::algorithm::to_lower_copy(std::filesystem::path(file_name).stem().string());
    std::string date;
    // ORDER: 2027年2季度 would otherwise be read as February.
    for (std::size_t at = 0;
         months >= kMonthsInQuarter && date.empty() && at < kQuarterNumerals.size(); ++at) {
        date = month_named_by(
            stem, fmt::format("q{0}|{0}q|(?:第)?(?:{0}|{1})季", at + 1, kQuarterNumerals.at(at)),
            (at + 1) * kMonthsInQuarter);
    }
    date = date.empty() ? date_in_name(file_name) : date;
    if (months == 0 || !date.empty()) {
        return date;
    }
    static const Pattern kMonth(R"((?:^|[^0-9])((?:19|20)\d\d)(0[1-9]|1[0-2])(?![0-9]))");
    if (const auto match = kMonth.find(stem)) {
        return match->at(1).text + '-' + match->at(2).text;
    }
    for (std::size_t at = 0; date.empty() && at < kMonthWords.size(); ++at) {
        date = month_named_by(stem, kMonthWords.at(at), at + 1);
    }
    return date;
}

std::string name_without_date(const std::string& file_name) {
    return split_dated_name(file_name).rest;
}

}  // namespace sanquan::trade
