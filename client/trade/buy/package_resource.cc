#include "client/trade/buy/package_resource.h"

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/encoding.h"
#include "client/inspect/declared_cells.h"
#include "client/inspect/declared_types.h"
#include "client/inspect/rows/formats.h"
#include "client/inspect/scan/cell_type.h"
#include "client/support/answer.h"
#include "client/trade/edition_layout.h"
#include "ledger/base/text.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kResourceProbeBytes = 256U << 10U;
// Marks a field without any value until the types are unified.
constexpr const char* kBlankField = "blank";

Result<inspect::Inspection> load_resource_table(const Language& language, FileInspections told,
                                                const std::filesystem::path& file) {
    if (told.seller) {
        const inspect::Layout& layout = told.seller->result.layout;
        if (layout.dialect.top && !layout.hides_names() && told.seller->omitted_columns == 0) {
            return told.seller->result;
        }
        told.latest = told.seller;
    }
    const auto read = [&](const inspect::Layout& layout) {
        return inspect::inspect_file(file, {}, layout);
    };
    SANQUAN_TRY_ASSIGN(auto found, inspect_edition(language, read, told, {}));
    if (told.latest) {
        inspect::declare_types(found, with_names_of(found, *told.latest).result.columns);
    }
    return found;
}

// Empty if the start of a longer file is only ASCII.
std::string resource_encoding(const std::string& start) {
    const bool is_whole = start.size() < kResourceProbeBytes;
    std::string name = imports::marked_encoding(start);
    if (name.starts_with("UTF-16") && static_cast<unsigned char>(start[0]) >= 0xFEU) {
        return "utf-16";
    }
    if (name.empty() &&
        (is_whole || std::ranges::any_of(start, [](unsigned char c) { return c >= 0x80U; }))) {
        const std::string lines = is_whole ? start : start.substr(0, start.rfind('\n'));
        name = check_utf8(lines) ? "UTF-8" : imports::guess_table_encoding(lines);
    }
    std::ranges::transform(name, name.begin(), inspect::ascii_lower);
    return name;
}

// A signed layout does not count blank lines, but Frictionless does.
boost::json::array heading_line_numbers(const inspect::TopRows& top, const std::string& text) {
    boost::json::array numbers;
    std::istringstream lines(text);
    std::size_t filled = 0;
    for (std::size_t number = 1; numbers.size() < top.headings; ++number) {
        std::string line;
        const bool is_blank =
            std::getline(lines, line) && (line.find_first_not_of(" \r,;|\t") == std::string::npos ||
                                          (number == 1 && line.starts_with("sep=")));
        filled += is_blank ? 0 : 1;
        if (!is_blank && filled > top.titles) {
            numbers.emplace_back(number);
        }
    }
    return numbers;
}

boost::json::object resource_dialect(const inspect::Dialect& dialect, const std::string& text) {
    boost::json::object shown;
    if (dialect.delimiter) {
        shown["delimiter"] = std::string(1, *dialect.delimiter);
    }
    // The standard cannot turn quoting off, so this names a character that no text has.
    if (!dialect.has_quoting.value_or(true)) {
        shown["quoteChar"] = "\x01";
    }
    if (dialect.top) {
        shown["header"] = dialect.top->headings > 0;
        if (dialect.top->headings > 0) {
            shown["headerRows"] = heading_line_numbers(*dialect.top, text);
        }
    }
    return shown;
}

boost::json::object parsed_cell_rules(const std::string& text) {
    const auto parsed = parse_strict_json(text);
    return parsed && parsed->is_object() ? parsed->get_object() : boost::json::object();
}

boost::json::object resource_schema(const inspect::Inspection& table) {
    // SECURITY: the seller wrote these rules, so only the members about the writing of cells reach the buyer's tools.
    const auto rules =
        parsed_cell_rules(inspect::cell_rules(parsed_cell_rules(table.layout.schema)));
    std::map<std::string, boost::json::object> declared;
    for (const auto& field : member_objects(rules, "fields")) {
        declared[member_text(field, "name")] = field;
    }
    boost::json::object schema = inspect::table_schema({});
    for (const auto& mark : member_list(rules, "missingValues")) {
        schema["missingValues"].as_array().push_back(mark);
    }
    for (const inspect::Column& column : table.columns) {
        boost::json::object field = declared[column.name];
        field["name"] = column.name;
        field["type"] = column.type;
        if (!column.description.empty()) {
            field["description"] = column.description;
        }
        if (column.empty == table.rows) {
            field[kBlankField] = true;
        }
        if (column.name != inspect::kNotesColumn) {
            schema["fields"].as_array().emplace_back(std::move(field));
        }
    }
    return schema;
}

inspect::CellType type_of_field(const boost::json::object& field) {
    using enum inspect::CellType;
    for (const auto type : {kAny, kInteger, kNumber, kBoolean, kDate, kDateTime}) {
        if (member_text(field, "type") == inspect::type_name(type)) {
            return type;
        }
    }
    return kString;
}

std::vector<boost::json::object*> fields_of_resources(boost::json::array& resources) {
    std::vector<boost::json::object*> fields;
    for (boost::json::value& resource : resources) {
        if (member_list(resource.as_object(), "schema.fields").empty()) {
            continue;
        }
        for (auto& field : resource.as_object()["schema"].as_object()["fields"].as_array()) {
            fields.push_back(field.if_object());
        }
    }
    std::erase(fields, nullptr);
    return fields;
}

}  // namespace

Result<boost::json::object> load_package_resource(const Language& language,
                                                  const FileInspections& told,
                                                  const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(const auto table, load_resource_table(language, told, file));
    boost::json::object resource;
    boost::json::object own;
    own["signed"] = told.seller.has_value();
    if (table.is_inspected() && table.sheets.empty()) {
        std::string start(kResourceProbeBytes, '\0');
        std::ifstream stream(file, std::ios::binary);
        stream.read(start.data(), static_cast<std::streamsize>(start.size()));
        start.resize(static_cast<std::size_t>(stream.gcount()));
        const bool is_text = table.layout.dialect.delimiter && !inspect::is_binary_format(start);
        resource["type"] = "table";
        // Frictionless cannot measure some other formats, and then calls their size wrong.
        if (is_text) {
            resource["bytes"] = table.bytes;
        }
        if (table.layout.dialect.delimiter) {
            resource["format"] = "csv";
        }
        if (const std::string name = is_text ? resource_encoding(start) : ""; !name.empty()) {
            resource["encoding"] = name;
        }
        resource["dialect"] = resource_dialect(table.layout.dialect, is_text ? start : "");
        resource["schema"] = resource_schema(table);
        own["row_count"] = table.rows;
    }
    resource["sanquan"] = std::move(own);
    return resource;
}

void unify_resource_types(boost::json::array& resources) {
    using inspect::CellType;
    const auto fields = fields_of_resources(resources);
    std::map<std::string, CellType> filled;
    std::map<std::string, CellType> blank;
    for (boost::json::object* field : fields) {
        CellType& type =
            (field->erase(kBlankField) > 0 ? blank : filled)[member_text(*field, "name")];
        type = inspect::common_type(type, type_of_field(*field));
    }
    filled.merge(blank);
    for (boost::json::object* field : fields) {
        const CellType type = filled[member_text(*field, "name")];
        (*field)["type"] = inspect::type_name(type);
        if (type == CellType::kString) {
            field->erase("format");
            (*field)["missingValues"].emplace_array().emplace_back("");  // NA is also Namibia
        } else if (type == CellType::kDate || type == CellType::kDateTime) {
            field->emplace("format", "any");
        }
    }
}

}  // namespace sanquan::trade
