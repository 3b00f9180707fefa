// An inspection as JSON, and its columns as a Table Schema.
#include <algorithm>
#include <set>

#include "client/inspect/declared_cells.h"
#include "client/inspect/inspection.h"
#include "client/inspect/scan/cell_type.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::inspect {
namespace {

constexpr std::size_t kSchemaBytesMax = std::size_t{4} << 20U;

boost::json::object schema_field(const Column& column) {
    boost::json::object field = {{"name", column.name}, {"type", column.type}};
    if (!column.sheet.empty()) {
        field["sheet"] = column.sheet;
    }
    if (!column.description.empty()) {
        field["description"] = column.description;
    }
    return field;
}

Column column_of_field(const boost::json::object& field) {
    Column column;
    column.name = member_text(field, "name");
    column.sheet = member_text(field, "sheet");
    column.type = field.contains("type") ? member_text(field, "type") : "any";
    column.description = member_text(field, "description");
    return column;
}

boost::json::object counted_field(const Column& column) {
    boost::json::object field = schema_field(column);
    field["empty"] = column.empty;
    field["identifiers"] = column.identifiers;
    if (column.identifiers > 0) {
        boost::json::object& kinds = field["kinds"].emplace_object();
        for (std::size_t i = 0; i < column.kinds.size(); ++i) {
            kinds[kIdentifierNames[i]] = column.kinds[i];
        }
    }
    return field;
}

}  // namespace

boost::json::object to_json(const Inspection& inspection) {
    boost::json::object json = {{"version", inspection.version},
                                {"inspected", inspection.is_inspected()},
                                {"bytes", inspection.bytes},
                                {"rows", inspection.rows},
                                {"repeated_rows", inspection.repeated_rows},
                                {"identifiers", inspection.identifiers()}};
    if (!inspection.is_inspected()) {
        json["reason"] = inspection.not_inspected;
    }
    if (!inspection.detail.empty()) {
        json["detail"] = inspection.detail;
    }
    if (inspection.skipped_files > 0) {
        json["skipped_files"] = inspection.skipped_files;
    }
    if (const auto& parts = inspection.unread_parts; !parts.empty()) {
        json["unread_parts"] = boost::json::array(parts.begin(), parts.end());
    }
    if (inspection.is_repeated_estimated) {
        json["repeated_rows_estimated"] = true;
    }
    if (!inspection.sheets.empty()) {
        boost::json::array& sheets = json["sheets"].emplace_array();
        for (const SheetRows& sheet : inspection.sheets) {
            sheets.push_back(boost::json::object{{"name", sheet.name}, {"rows", sheet.rows}});
        }
    }
    json["layout"] = layout_json(inspection.layout);
    boost::json::array& columns = json["columns"].emplace_array();
    for (const Column& column : inspection.columns) {
        columns.push_back(counted_field(column));
    }
    return json;
}

Result<Inspection> inspection_from_json(const boost::json::value& json) {
    const boost::json::object* object = json.if_object();
    if (object == nullptr || !object->contains("columns")) {
        return fail(Code::kBadEncoding, "an inspection is an object with `columns`");
    }
    Inspection inspection;
    inspection.version = member_number(*object, "version");
    inspection.not_inspected = member_text(*object, "reason");
    inspection.detail = member_text(*object, "detail");
    inspection.skipped_files = member_number(*object, "skipped_files");
    for (const auto& part : member_list(*object, "unread_parts")) {
        if (part.is_string()) {
            inspection.unread_parts.emplace_back(part.get_string());
        }
    }
    inspection.layout = layout_from_json(member_object(*object, "layout"));
    inspection.bytes = member_number(*object, "bytes");
    inspection.rows = member_number(*object, "rows");
    inspection.repeated_rows = member_number(*object, "repeated_rows");
    inspection.is_repeated_estimated = member_is_true(*object, "repeated_rows_estimated");
    for (const auto& sheet : member_objects(*object, "sheets")) {
        inspection.sheets.push_back({member_text(sheet, "name"), member_number(sheet, "rows")});
    }
    for (const auto& field : member_objects(*object, "columns")) {
        Column& column = inspection.columns.emplace_back(column_of_field(field));
        column.empty = member_number(field, "empty");
        column.identifiers = member_number(field, "identifiers");
        for (std::size_t i = 0; i < column.kinds.size(); ++i) {
            column.kinds[i] = member_number(member_object(field, "kinds"), kIdentifierNames[i]);
        }
    }
    return inspection;
}

boost::json::object table_schema(const std::vector<Column>& columns) {
    boost::json::array fields;
    for (const Column& column : columns) {
        boost::json::object field = schema_field(column);
        if (column.type.starts_with("date")) {
            field["format"] = "any";  // the default would refuse 2026/1/5
        }
        if (column.name != kNotesColumn) {
            fields.push_back(std::move(field));
        }
    }
    return {
        {"fields", std::move(fields)},
        {"missingValues", boost::json::array(std::begin(kMissingMarks), std::end(kMissingMarks))}};
}

Result<std::vector<Column>> columns_of_schema(const boost::json::value& schema) {
    const std::set<std::string> counted = {"any",  "integer",  "number", "boolean",
                                           "date", "datetime", "string"};
    const std::set<std::string> others = {"object",    "array",    "list",     "time",   "year",
                                          "yearmonth", "duration", "geopoint", "geojson"};
    if (!schema.is_object() || member_list(schema.get_object(), "fields").empty()) {
        return fail(Code::kBadRequest,
                    "a Table Schema lists its columns in `fields`; `sanquan inspect FILE "
                    "--write-schema OUT` writes one");
    }
    std::vector<Column> columns;
    std::set<std::string> labels;
    for (const boost::json::value& field : member_list(schema.get_object(), "fields")) {
        Column& column = columns.emplace_back(
            field.is_object() ? column_of_field(field.get_object()) : Column());
        if (column.name.empty() || !labels.insert(column.label()).second) {
            return fail(Code::kBadRequest,
                        fmt::format("field {} needs a `name` of its own", columns.size()));
        }
        if (others.contains(column.type)) {
            column.type = column.type == "year" ? "integer" : "string";
        } else if (!counted.contains(column.type)) {
            return fail(Code::kBadRequest,
                        fmt::format("field {} has an unknown `type`; use string, integer, number, "
                                    "boolean, date, datetime or any",
                                    columns.size()));
        }
    }
    return columns;
}

Result<TableSchema> load_table_schema(const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(Bytes text, read_whole_file(file, kSchemaBytesMax));
    if (text.starts_with("\xef\xbb\xbf")) {
        text.erase(0, 3);  // Notepad's byte order mark
    }
    const auto json = parse_strict_json(text, kSchemaBytesMax);
    if (!json) {
        return fail(json.error().code, at_line_of(file, text, json.error()).context);
    }
    auto columns = columns_of_schema(*json);
    if (!columns) {
        return fail(columns.error().code, file.string() + ": " + columns.error().context);
    }
    return TableSchema{*columns, cell_rules(json->get_object())};
}

std::vector<std::string> describe_columns(Inspection& inspection,
                                          const std::vector<Column>& schema) {
    std::vector<std::string> missing;
    for (const Column& described : schema) {
        const auto column =
            std::ranges::find(inspection.columns, described.label(), &Column::label);
        if (column == inspection.columns.end()) {
            missing.push_back(described.label());
        } else {
            column->description = described.description;
        }
    }
    return missing;
}

bool fits_type(std::string_view found, std::string_view promised) {
    return found == promised || found == "any" || promised == "any" || promised == "string" ||
           (found == "integer" && promised == "number") ||
           (found == "date" && promised == "datetime");
}

}  // namespace sanquan::inspect
