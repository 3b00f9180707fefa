#include "client/import/sheets/column_values.h"

#include <algorithm>
#include <set>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kSampledBytesMax = 300;
constexpr std::size_t kOfficeBytesMax = 90;

using ValueWords = std::set<std::string>;

// The spellings of a table. Those without a value, such as "none", could stand in any column.
ValueWords value_words(std::string_view table) {
    ValueWords words;
    for (const WordRow& row : word_rows(table)) {
        for (const std::string_view spelling : listed_words(row[1])) {
            if (!row[0].empty() || static_cast<unsigned char>(spelling.front()) >= 0x80) {
                words.insert(simplified_cell(spelling));
            }
        }
    }
    return words;
}

bool is_bare_number(std::string_view value) {
    return value.find_first_not_of("0123456789.,- ") == std::string_view::npos;
}

bool is_link_value(std::string_view value) {
    return value.starts_with("http") || value.starts_with("ftp") || value.starts_with("www.");
}

bool is_date_value(std::string_view value) {
    return read_cell_date(value, DateOrder::kDayFirst, {}).has_value() ||
           read_cell_date(value, DateOrder::kMonthFirst, {}).has_value();
}

bool is_office_value(std::string_view value) {
    static const auto kWords = word_rows("office_words");
    const auto words = listed_words(value);
    const std::string_view name = value.substr(0, value.find('('));
    return value.size() <= kOfficeBytesMax && std::ranges::any_of(kWords, [&](const WordRow& row) {
               return name.ends_with(row[0]) || std::ranges::count(words, row[0]) > 0;
           });
}

bool is_spelling_of(std::string_view kind, std::string value) {
    static const ValueWords kAccess = value_words("access_levels");
    static const ValueWords kPeriods = value_words("periods");
    static const ValueWords kFormats = value_words("media_types");
    if (kind == "format") {  // the first of a list such as ['xlsx', 'csv']
        if (value == "web page") {
            return true;
        }
        value.erase(0, value.find_first_not_of("[\"'"));
        value.erase(std::min({value.find_first_of(",;/| \"']"), value.find("、"), value.size()}));
        return kFormats.contains(value);
    }
    std::ranges::replace(value, ' ', '-');
    return kind == "access" ? kAccess.contains(value)
                            : kPeriods.contains(value) ||
                                  kPeriods.contains(value.substr(0, value.rfind("更新")));
}

ValueFit fit_of_value(const std::string& value, std::string_view kind) {
    const auto verdict = [](bool is_evident, bool is_possible) {
        const ValueFit otherwise = is_possible ? ValueFit::kPossible : ValueFit::kAgainst;
        return is_evident ? ValueFit::kEvident : otherwise;
    };
    const bool has_digit = value.find_first_of(kCellDigits) != std::string::npos;
    if (kind == "access" || kind == "period" || kind == "format") {
        return verdict(is_spelling_of(kind, value), true);
    }
    if (kind == "link") {
        return verdict(is_link_value(value), false);
    }
    if (kind == "date") {
        return verdict(is_date_value(value), has_digit);
    }
    if (kind == "office") {
        return verdict(is_office_value(value), !is_bare_number(value) && !is_link_value(value));
    }
    if (kind == "amount" || kind == "code") {
        return verdict(false, has_digit && !is_date_value(value));
    }
    return verdict(false, kind != "text" || !is_bare_number(value));
}

// An identifier is there in most rows, and differs from the others.
ValueFit fit_of_keys(const std::vector<std::string>& values) {
    std::set<std::string_view> distinct(values.begin(), values.end());
    distinct.erase("");
    return 4 * distinct.size() < 3 * values.size() ? ValueFit::kAgainst : ValueFit::kPossible;
}

}  // namespace

std::vector<std::string> sample_column(std::span<const SheetRow> rows, std::size_t column) {
    const auto sampled = rows.first(std::min(rows.size(), kSampledRowsMax));
    const bool is_wide =
        std::ranges::any_of(sampled, [](const SheetRow& row) { return row.cells.size() > 1; });
    std::vector<std::string> values;
    for (const SheetRow& row : sampled) {
        if (row.cells.size() > 1 || !is_wide) {
            values.push_back(
                column < row.cells.size()
                    ? simplified_cell(row.cells[column].text.substr(0, kSampledBytesMax))
                    : "");
        }
    }
    return values;
}

ValueFit fit_of_values(const std::vector<std::string>& values, std::string_view kind) {
    if (kind == "key") {
        return fit_of_keys(values);
    }
    std::size_t filled = 0;
    std::size_t against = 0;
    std::size_t evident = 0;
    for (const std::string& value : values) {
        if (!value.empty() && value != "-" && value != "无") {
            const ValueFit fit = fit_of_value(value, kind);
            ++filled;
            against += fit == ValueFit::kAgainst ? 1U : 0U;
            evident += fit == ValueFit::kEvident ? 1U : 0U;
        }
    }
    if (2 * against > filled) {
        return ValueFit::kAgainst;
    }
    return filled > 0 && 5 * evident >= 4 * filled ? ValueFit::kEvident : ValueFit::kPossible;
}

}  // namespace sanquan::imports
