// Writes a sheet as JSON. Numbers are strings, because amounts exceed 64 bits.
#include <boost/json/array.hpp>
#include <boost/json/monotonic_resource.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "ledger/display/time_text.h"
#include "node/gateway/views/tables/table_text.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// In the order of journal::Type.
constexpr const char* kColumnTypeWords[] = {"text",  "number", "money",    "time",
                                            "party", "list",   "movements"};

void put_cell(json::value& shown, journal::Type type, const std::string& text) {
    if (type != journal::Type::kList && type != journal::Type::kMovements) {
        shown = text;
        return;
    }
    json::array& items = shown.emplace_array();
    for (const std::string_view item : items_in(text)) {
        if (type == journal::Type::kList) {
            items.emplace_back(item);
        } else {
            json::object& movement = items.emplace_back(nullptr).emplace_object();
            movement["party"] = item.substr(0, item.find(':'));
            movement["amount"] = item.substr(item.find(':') + 1);
        }
    }
}

void put_table(json::object& shown, const journal::Table& table, Language language) {
    shown["name"] = table.name;
    shown["zh"] = table.zh;
    json::array& columns = shown["columns"].emplace_array();
    for (const journal::Column& column : table.columns) {
        if (column.is_field_only) {
            continue;
        }
        columns.push_back(
            json::object{{"name", column.name},
                         {"zh", column.zh},
                         {"type", kColumnTypeWords[static_cast<std::size_t>(column.type)]}});
    }
    json::array& rows = shown["rows"].emplace_array();
    for (const auto& cells : table.rows) {
        json::object& row = rows.emplace_back(nullptr).emplace_object();
        row.reserve(cells.size());
        json::array hidden;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const journal::Column& column = table.columns[i];
            if (!cells[i].text.empty()) {
                put_cell(row[column.name], column.type, cells[i].text);
            }
            if (language == Language::kChinese && !cells[i].zh.empty()) {
                row[column.name + "_zh"] = cells[i].zh;
            }
            if (cells[i].is_hidden) {
                hidden.emplace_back(column.name);
            }
        }
        if (!hidden.empty()) {
            row["hidden"] = hidden;
        }
    }
}

}  // namespace

std::string sheet_json(const Sheet& sheet, const Legend& legend, Language language) {
    json::monotonic_resource memory;
    json::object body(&memory);
    const BlockStamp& stamp = sheet.period.to;
    body["name"] = sheet.name;
    body["from_height"] = std::to_string(sheet.period.from.value);
    body["height"] = std::to_string(stamp.height.value);
    body["time_ms"] = std::to_string(stamp.time.value);
    body["state_root"] = stamp.root.hex();
    body["header_digest"] = stamp.digest.hex();
    body["zone"] = zone_text({sheet.period.zone_minutes});
    json::array& tables = body["tables"].emplace_array();
    for (const journal::Table& table : sheet.tables) {
        put_table(tables.emplace_back(nullptr).emplace_object(), table, language);
    }
    json::object& parties = body["names"].emplace_object();
    for (const auto& [id, name] : legend.names) {
        parties[id] = json::object{{"zh", name.zh}, {"en", name.en}};
    }
    json::object& currencies = body["currencies"].emplace_object();
    for (const auto& [code, exponent] : legend.exponents) {
        currencies[code] = exponent;
    }
    if (!sheet.next_cursor.empty()) {
        body["next_cursor"] = sheet.next_cursor;
    }
    body["stamp"] = json::object{{"height", body.at("height")},
                                 {"state_root", body.at("state_root")},
                                 {"time_ms", body.at("time_ms")}};
    return json::serialize(body);
}

}  // namespace sanquan::node
