#include "client/trade/dated_name.h"

#include <filesystem>
#include <regex>
#include <string>

#include "ledger/model/dataset_rules.h"

namespace sanquan::trade {
namespace {

struct DatedName {
    std::string date;
    std::string rest;
};

// Six digits alone are more often a number than a month, so a month needs a separator.
DatedName split_dated_name(const std::string& file_name) {
    static const std::regex kDate(
        R"((?:^|[^0-9])(((?:19|20)\d\d)(?:(\d\d)(\d\d)|(?:[-_.]|年)(\d\d?)(?:(?:[-_.]|月)(\d\d?)(?:日)?|月)?))(?![0-9]))");
    const std::string stem = std::filesystem::path(file_name).stem().string();
    std::smatch match;
    if (!std::regex_search(stem, match, kDate)) {
        return {"", stem};
    }
    std::string date = match.str(2);
    for (const std::string& part : {match.str(3) + match.str(5), match.str(4) + match.str(6)}) {
        if (!part.empty()) {
            date += (part.size() == 1 ? "-0" : "-") + part;
        }
    }
    if (!is_dataset_date(date)) {
        return {"", stem};
    }
    constexpr const char* kJoints = "-_. ";
    std::string before(stem.begin(), match[1].first);
    const std::string after(match[1].second, stem.end());
    before.erase(before.find_last_not_of(kJoints) + 1);
    std::string rest = before + after;
    rest.erase(0, rest.find_first_not_of(kJoints));
    return {date, rest};
}

}  // namespace

std::string date_in_name(const std::string& file_name) { return split_dated_name(file_name).date; }

std::string name_without_date(const std::string& file_name) {
    return split_dated_name(file_name).rest;
}

}  // namespace sanquan::trade
