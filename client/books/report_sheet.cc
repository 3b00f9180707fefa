#include "client/books/report_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/import/trades/cell_words.h"
#include "client/support/answer.h"
#include "client/support/money_text.h"

namespace sanquan::books {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kSheetDecimalsMax = 38;
constexpr std::string_view kTechnicalColumns =
    "id|height|transaction|kind|subject|reference|asset|order|sale|sales|key|opening_height|"
    "closing_height";

struct SourceColumn {
    Column column;
    std::string member;  // of the node's rows
    std::string type;
};

std::string sheet_heading(const json::object& named, const Language& language) {
    std::string heading = member_text(named, language.say("name", "zh"));
    std::ranges::replace(heading, '_', ' ');
    if (const auto at = (' ' + heading + ' ').find(" vat "); at != std::string::npos) {
        heading.replace(at, 3, "VAT");
    }
    if (!heading.empty() && heading[0] >= 'a' && heading[0] <= 'z') {
        heading[0] = static_cast<char>(heading[0] - 'a' + 'A');
    }
    return heading;
}

std::vector<SourceColumn> source_columns(const json::object& table, const Language& language) {
    std::vector<SourceColumn> columns;
    for (const auto& source : member_objects(table, "columns")) {
        const std::string name = member_text(source, "name");
        const std::string type = member_text(source, "type");
        const std::string heading = sheet_heading(source, language);
        columns.push_back(
            {{name, heading, false, imports::is_one_of(name, kTechnicalColumns)}, name, type});
        if (type == "party") {
            columns.push_back(
                {{name + "_id", language.say("{0} id", "{0}编号", heading), false, true},
                 name,
                 "text"});
        }
    }
    // The node appends these to a statement's older columns, but a reader wants them first.
    if (member_text(table, "name") == "statement") {
        std::ranges::stable_partition(columns, [](const SourceColumn& one) {
            return imports::is_one_of(one.column.name,
                                      "time|counterparty|entry|order_reference|title");
        });
    }
    std::ranges::stable_partition(columns,
                                  [](const SourceColumn& one) { return !one.column.is_technical; });
    return columns;
}

Cell sheet_cell(const json::object& answer, const json::object& row, const SourceColumn& source,
                const Language& language, Zone zone) {
    const std::string& name = source.member;
    if (!row.contains(name)) {
        const bool is_hidden = std::ranges::count(member_texts(row, "hidden"), name) > 0;
        return {is_hidden ? language.say("(hidden)", "（无权查看）") : ""};
    }
    const std::string value = member_text(row, name);
    if (source.type == "money") {
        const auto decimals = std::min(
            member_number(answer, "currencies." + member_text(row, "currency")), kSheetDecimalsMax);
        return {decimal_text(value, static_cast<unsigned>(decimals)), CellKind::kMoney};
    }
    if (source.type == "time") {
        const TimeMs time{member_number(row, name)};
        // A licence is amortised by days.
        return name.starts_with("licence_") ? Cell{date_text(time, zone), CellKind::kDay}
                                            : Cell{clamped_clock_text(time, zone), CellKind::kTime};
    }
    if (source.type == "number") {
        return {value, CellKind::kNumber};
    }
    if (source.type == "party") {
        return {party_name(answer, value, language)};
    }
    if (source.type == "list") {
        return {fmt::to_string(fmt::join(member_texts(row, name), " "))};
    }
    return {language.chinese && row.contains(name + "_zh") ? member_text(row, name + "_zh")
                                                           : value};
}

}  // namespace

std::string party_name(const json::object& answer, const std::string& id,
                       const Language& language) {
    const json::object& names = member_object(member_object(answer, "names"), id);
    for (const char* tongue : {language.say("en", "zh"), language.say("zh", "en")}) {
        if (std::string name = member_text(names, tongue); !name.empty()) {
            return name;
        }
    }
    return id;
}

std::vector<ReportSheet> make_sheets(const json::object& answer, const Language& language,
                                     Zone zone) {
    std::vector<ReportSheet> sheets;
    for (const auto& table : member_objects(answer, "tables")) {
        ReportSheet& sheet = sheets.emplace_back(
            ReportSheet{member_text(table, "name"), sheet_heading(table, language)});
        const auto sources = source_columns(table, language);
        for (const SourceColumn& source : sources) {
            sheet.columns.push_back(source.column);
        }
        for (const auto& row : member_objects(table, "rows")) {
            Row& made = sheet.rows.emplace_back();
            made.is_total = imports::is_one_of(member_text(row, "entry"), "opening|closing");
            for (const SourceColumn& source : sources) {
                made.cells.push_back(sheet_cell(answer, row, source, language, zone));
            }
        }
    }
    return sheets;
}

std::vector<json::object> table_rows(const json::object& answer, std::string_view table) {
    for (const json::value& one : member_list(answer, "tables")) {
        if (one.is_object() && member_text(one.get_object(), "name") == table) {
            return member_objects(one.get_object(), "rows");
        }
    }
    return {};
}

void append_page(json::object& answer, const json::object& page) {
    if (member_list(answer, "tables").empty()) {
        answer = page;
        answer.erase("next_cursor");
        return;
    }
    for (json::value& one : answer["tables"].get_array()) {
        json::object* table = one.if_object();
        if (table != nullptr && (*table)["rows"].is_array()) {
            for (json::object& row : table_rows(page, member_text(*table, "name"))) {
                (*table)["rows"].get_array().emplace_back(std::move(row));
            }
        }
    }
    for (const char* legend : {"names", "currencies"}) {
        json::object joined = member_object(answer, legend);
        for (const auto& entry : member_object(page, legend)) {
            joined[entry.key()] = entry.value();
        }
        answer[legend] = std::move(joined);
    }
}

}  // namespace sanquan::books
