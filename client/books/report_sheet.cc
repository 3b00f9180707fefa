#include "client/books/report_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/object.hpp>

#include "client/import/trades/cell_words.h"
#include "client/support/answer.h"
#include "client/support/money_text.h"

namespace sanquan::books {
namespace {

using ColumnType = api::TableColumnsItemType;

constexpr std::uint64_t kSheetDecimalsMax = 38;
constexpr std::string_view kTechnicalColumns =
    "id|height|transaction|kind|subject|reference|asset|order|sale|sales|key|opening_height|"
    "closing_height";

struct SourceColumn {
    Column column;
    std::string member;  // of the node's rows
    ColumnType type;
};

std::string sheet_heading(std::string heading) {
    std::ranges::replace(heading, '_', ' ');
    if (const auto at = (' ' + heading + ' ').find(" vat "); at != std::string::npos) {
        heading.replace(at, 3, "VAT");
    }
    if (!heading.empty() && heading[0] >= 'a' && heading[0] <= 'z') {
        heading[0] = static_cast<char>(heading[0] - 'a' + 'A');
    }
    return heading;
}

std::vector<SourceColumn> source_columns(const api::Table& table, const Language& language) {
    std::vector<SourceColumn> columns;
    for (const auto& source : table.columns()) {
        const std::string name = source.name();
        const ColumnType type = source.type();
        const std::string heading = sheet_heading(language.chinese ? source.zh() : source.name());
        columns.push_back(
            {{name, heading, false, imports::is_one_of(name, kTechnicalColumns)}, name, type});
        if (type == ColumnType::kParty) {
            columns.push_back(
                {{name + "_id", language.say("{0} id", "{0}编号", heading), false, true},
                 name,
                 ColumnType::kText});
        }
    }
    // The node appends these to a statement's older columns, but a reader wants them first.
    if (table.name() == "statement") {
        std::ranges::stable_partition(columns, [](const SourceColumn& one) {
            return imports::is_one_of(one.column.name,
                                      "time|counterparty|entry|order_reference|title");
        });
    }
    std::ranges::stable_partition(columns,
                                  [](const SourceColumn& one) { return !one.column.is_technical; });
    return columns;
}

Cell sheet_cell(const api::Tables& answer, const boost::json::object& row,
                const SourceColumn& source, const Language& language, Zone zone) {
    const std::string& name = source.member;
    if (!row.contains(name)) {
        const bool is_hidden = std::ranges::count(member_texts(row, "hidden"), name) > 0;
        return {is_hidden ? language.say("(hidden)", "（无权查看）") : ""};
    }
    const std::string value = member_text(row, name);
    if (source.type == ColumnType::kMoney) {
        const auto decimals =
            std::min(answer.currencies().of(member_text(row, "currency")), kSheetDecimalsMax);
        return {decimal_text(value, static_cast<unsigned>(decimals)), CellKind::kMoney};
    }
    if (source.type == ColumnType::kTime) {
        const TimeMs time{member_number(row, name)};
        // A licence is amortised by days.
        return name.starts_with("licence_") ? Cell{date_text(time, zone), CellKind::kDay}
                                            : Cell{clamped_clock_text(time, zone), CellKind::kTime};
    }
    if (source.type == ColumnType::kNumber) {
        return {value, CellKind::kNumber};
    }
    if (source.type == ColumnType::kParty) {
        return {party_name(answer, value, language)};
    }
    if (source.type == ColumnType::kList) {
        return {fmt::to_string(fmt::join(member_texts(row, name), " "))};
    }
    return {language.chinese && row.contains(name + "_zh") ? member_text(row, name + "_zh")
                                                           : value};
}

}  // namespace

std::string party_name(const api::Tables& answer, const std::string& id, const Language& language) {
    const api::Text names = answer.names().of(id);
    const std::string name =
        (language.chinese && !names.zh().empty()) || names.en().empty() ? names.zh() : names.en();
    return name.empty() ? id : name;
}

std::vector<ReportSheet> make_sheets(const api::Tables& answer, const Language& language,
                                     Zone zone) {
    std::vector<ReportSheet> sheets;
    for (const auto& table : answer.tables()) {
        ReportSheet& sheet = sheets.emplace_back(
            ReportSheet{table.name(), sheet_heading(language.chinese ? table.zh() : table.name())});
        const auto sources = source_columns(table, language);
        for (const SourceColumn& source : sources) {
            sheet.columns.push_back(source.column);
        }
        for (const auto& row : table.rows()) {
            Row& made = sheet.rows.emplace_back();
            made.is_total = imports::is_one_of(member_text(row.json(), "entry"), "opening|closing");
            for (const SourceColumn& source : sources) {
                made.cells.push_back(sheet_cell(answer, row.json(), source, language, zone));
            }
        }
    }
    return sheets;
}

}  // namespace sanquan::books
