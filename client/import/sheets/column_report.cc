#include "client/import/sheets/column_report.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_match.h"
#include "ledger/base/text.h"
#include "ledger/display/shell_quoting.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kColumnNameBytesMax = 256;

std::string numbered_column(std::size_t column) { return "#" + std::to_string(column + 1); }

// A comma would end the choice, and a character that cannot be shown cannot be pasted.
std::string choice_for(const SheetTable& table, std::size_t column) {
    const std::string name = column_name(table, column);
    const auto namesakes = std::ranges::count_if(
        table.header.cells, [&](const SheetCell& cell) { return plain_cell(cell.text) == name; });
    return namesakes == 1 && name.find(',') == std::string::npos && check_name(name)
               ? name
               : numbered_column(column);
}

std::vector<bool> filled_columns(const SheetTable& table) {
    std::vector<bool> filled;
    for (const SheetRow& row : table.rows) {
        filled.resize(std::max(filled.size(), row.cells.size()));
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            if (!filled[i] && !row.cells[i].text.empty()) {
                filled[i] = true;
            }
        }
    }
    return filled;
}

}  // namespace

std::string column_name(const SheetTable& table, std::size_t column) {
    const std::string name =
        column < table.header.cells.size() ? plain_cell(table.header.cells[column].text) : "";
    return name.empty() || name.size() > kColumnNameBytesMax ? numbered_column(column) : name;
}

std::string columns_option(const SheetTable& table,
                           const std::map<std::string, std::size_t>& wanted) {
    std::map<std::string, std::string> choices = table.choices;
    for (const auto& [field, column] : wanted) {
        choices[field] = choice_for(table, column);
    }
    std::string all;
    for (const auto& [field, heading] : choices) {
        all.append(all.empty() ? "" : ",").append(field).append("=").append(heading);
    }
    return "--columns " + quoted_for_shell(all);
}

ColumnReport report_columns(const SheetTable& table) {
    ColumnReport report;
    const std::vector<bool> filled = filled_columns(table);
    const std::size_t width = std::max(filled.size(), table.header.cells.size());
    for (std::size_t i = 0; i < width; ++i) {
        const std::size_t earlier = report.used.size();
        for (const auto& [field, column] : table.columns) {
            if (column == i) {
                report.used.push_back(
                    {field, column_name(table, i), table.guessed.contains(field)});
            }
        }
        if (report.used.size() == earlier && i < filled.size() && filled[i] &&
            report.unused.size() < kMatchedColumnsMax) {
            report.unused.push_back(column_name(table, i));
        }
    }
    if (!table.candidates.empty()) {
        report.suggestion = columns_option(table, table.candidates);
    }
    return report;
}

std::vector<std::string> column_lines(const ColumnReport& report, const Language& language) {
    std::string used;
    std::string guessed;
    std::string unused;
    const auto add = [](std::string& list, const char* separator, const std::string& item) {
        list.append(list.empty() ? "" : separator).append(item);
    };
    for (const ColumnReport::Use& use : report.used) {
        add(use.is_guess ? guessed : used, ",", use.field + "=" + use.heading);
    }
    for (const std::string& heading : report.unused) {
        add(unused, ", ", heading);
    }
    std::vector<std::string> lines;
    using Sentence = fmt::format_string<const std::string&>;
    const auto line = [&](Sentence english, Sentence chinese, const std::string& list) {
        if (!list.empty()) {
            lines.push_back(language.say(english, chinese, list));
        }
    };
    line("Columns (change with --columns): {0}", "列对应关系（可用 --columns 修改）：{0}", used);
    line("Columns guessed (please check): {0}", "推测的列（请核对）：{0}", guessed);
    line("Columns not used: {0}", "未使用的列：{0}", unused);
    line("Some unused columns may be fields. If these are right, add: {0}",
         "部分未使用的列可能对应字段。如下列对应关系无误，请加上：{0}", report.suggestion);
    return lines;
}

boost::json::object columns_json(const ColumnReport& report) {
    boost::json::object used;
    boost::json::array guessed;
    for (const ColumnReport::Use& use : report.used) {
        used[use.field] = use.heading;
        if (use.is_guess) {
            guessed.emplace_back(use.field);
        }
    }
    return {{"used", used},
            {"guessed", guessed},
            {"unused", boost::json::array(report.unused.begin(), report.unused.end())},
            {"suggestion", report.suggestion}};
}

}  // namespace sanquan::imports
