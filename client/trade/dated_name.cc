#include "client/trade/dated_name.h"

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

}  // namespace

std::string date_in_name(const std::string& file_name) { return split_dated_name(file_name).date; }

std::string name_without_date(const std::string& file_name) {
    return split_dated_name(file_name).rest;
}

}  // namespace sanquan::trade
