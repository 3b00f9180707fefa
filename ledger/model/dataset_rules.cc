#include "ledger/model/dataset_rules.h"

#include <algorithm>
#include <optional>

#include "ledger/base/calendar.h"

namespace sanquan {
namespace {

constexpr std::string_view kDateDigits = "0123456789";

// Takes `lead` and a number of `digits` digits from the front of `text`, if the number is within the bounds.
std::optional<int> take_date_part(std::string_view& text, std::string_view lead, std::size_t digits,
                                  int least, int most) {
    if (!text.starts_with(lead) || text.size() < lead.size() + digits) {
        return std::nullopt;
    }
    int number = 0;
    for (const char digit : text.substr(lead.size(), digits)) {
        if (digit < '0' || digit > '9') {
            return std::nullopt;
        }
        number = number * 10 + (digit - '0');
    }
    if (number < least || number > most) {
        return std::nullopt;
    }
    text.remove_prefix(lead.size() + digits);
    return number;
}

bool is_time_with_zone(std::string_view text) {
    if (!take_date_part(text, "T", 2, 0, 23) || !take_date_part(text, ":", 2, 0, 59)) {
        return false;
    }
    if (take_date_part(text, ":", 2, 0, 60) && take_date_part(text, ".", 1, 0, 9)) {
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(kDateDigits)));
    }
    if (!take_date_part(text, text.starts_with('-') ? "-" : "+", 2, 0, 23)) {
        return text.empty() || text == "Z";
    }
    take_date_part(text, text.starts_with(':') ? ":" : "", 2, 0, 59);
    return text.empty();
}

bool is_media_name(std::string_view name) {
    return !name.empty() && std::ranges::all_of(name, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               std::string_view("!#$&-^_.+").find(c) != std::string_view::npos;
    });
}

}  // namespace

bool is_dataset_date(std::string_view text) {
    const auto year = take_date_part(text, "", 4, 0, 9999);
    if (!year) {
        return false;
    }
    const auto month = take_date_part(text, "-", 2, 1, 12);
    const bool has_day = month && take_date_part(text, "-", 2, 1, days_in_month(*year, *month));
    return text.empty() || (has_day && is_time_with_zone(text));
}

bool is_dataset_media_type(std::string_view text) {
    const std::string_view type = text.substr(0, text.find(';'));
    const std::size_t slash = type.find('/');
    return slash != std::string_view::npos && is_media_name(type.substr(0, slash)) &&
           is_media_name(type.substr(slash + 1));
}

std::vector<MalformedField> find_malformed(const wire::Dataset& dataset,
                                           const wire::DatasetDetails& details) {
    std::vector<MalformedField> found;
    if (!dataset.media_type().empty() && !is_dataset_media_type(dataset.media_type())) {
        found.push_back({"media_type", dataset.media_type(), "text/csv"});
    }
    if (!dataset.issued().empty() && !is_dataset_date(dataset.issued())) {
        found.push_back({"issued", dataset.issued(), "2024-01-31"});
    }
    if (!dataset.modified().empty() && !is_dataset_date(dataset.modified())) {
        found.push_back({"modified", dataset.modified(), "2024-01-31"});
    }
    for (int index = 0; index < details.distributions_size(); ++index) {
        const wire::Distribution& one = details.distributions(index);
        if (!one.media_type().empty() && !is_dataset_media_type(one.media_type())) {
            found.push_back({"distributions[" + std::to_string(index) + "].media_type",
                             one.media_type(), "text/csv"});
        }
    }
    return found;
}

}  // namespace sanquan
