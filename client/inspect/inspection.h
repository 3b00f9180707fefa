// An inspection: what a file holds, in counts and column names, and never a cell's value.
// Sellers sign it, and offices and buyers repeat it. Any thread.
#pragma once

#include <array>
#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "client/inspect/layout.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::inspect {

// Raise it whenever the same file would get other counts. Only results of one version can contradict each other.
inline constexpr std::uint64_t kInspectorVersion = 2;

enum class Identifier : std::uint8_t { kIdNumber, kMobile, kBankCard, kEmail };
inline constexpr std::array<const char*, 4> kIdentifierNames = {"id_number", "mobile", "bank_card",
                                                                "email"};
// In the order of Identifier.
using IdentifierCounts = std::array<std::uint64_t, 4>;

// Stands last among the columns if anything outside the tables holds identifiers. It is not part of any table.
inline constexpr std::string_view kNotesColumn = "#notes";

struct Column {
    std::string name;   // "#3" where there is no heading
    std::string sheet;  // empty unless the file holds several tables
    // As in Table Schema: integer, number, boolean, date, datetime or string, and any without values.
    std::string type = "any";
    std::uint64_t empty = 0;
    std::uint64_t identifiers = 0;  // the sum of `kinds`
    IdentifierCounts kinds{};
    std::string description;  // the seller's

    // "name" or "sheet/name", which is unique in a file.
    [[nodiscard]] std::string label() const { return sheet.empty() ? name : sheet + "/" + name; }
    bool operator==(const Column&) const = default;
};

struct SheetRows {
    std::string name;
    std::uint64_t rows = 0;
    bool operator==(const SheetRows&) const = default;
};

struct Inspection {
    std::uint64_t version = kInspectorVersion;
    // Why the file was not read, as "unreadable" or "too_large". Then only the columns with identifiers so far are kept.
    std::string not_inspected;
    std::string detail;  // the reader's sentence about that, or about the first skipped file
    std::uint64_t skipped_files = 0;  // the parts that could not be searched in full
    // SECURITY: the names of the first of them are never signed, because files are often named after people.
    std::vector<std::string> unread_parts;
    std::uint64_t bytes = 0;
    std::uint64_t rows = 0;  // of all tables, without headings and blank rows
    std::uint64_t repeated_rows = 0;
    bool is_repeated_estimated = false;
    std::vector<SheetRows> sheets;  // empty unless the file holds several tables
    std::vector<Column> columns;
    Layout layout;

    [[nodiscard]] bool is_inspected() const { return not_inspected.empty(); }
    [[nodiscard]] std::uint64_t identifiers() const;
    [[nodiscard]] std::uint64_t empty_cells() const;
    [[nodiscard]] std::uint64_t rows_of(const Column& column) const;
    bool operator==(const Inspection&) const = default;
};

// Fails only if the file cannot be read. Content that is not a table is "not inspected".
Result<Inspection> inspect_file(const std::filesystem::path& file, const Language& language = {},
                                const Layout& layout = {});
Inspection inspect_bytes(std::string_view bytes, const Language& language = {},
                         const Layout& layout = {});

// What `sanquan inspect --json` prints; docs/reference/inspection.md lists the members.
boost::json::object to_json(const Inspection& inspection);
Result<Inspection> inspection_from_json(const boost::json::value& json);

// The columns as a Frictionless Table Schema: names, types and descriptions.
boost::json::object table_schema(const std::vector<Column>& columns);
Result<std::vector<Column>> columns_of_schema(const boost::json::value& schema);
struct TableSchema {
    std::vector<Column> columns;
    std::string cell_rules;  // for Layout::schema
};
Result<TableSchema> load_table_schema(const std::filesystem::path& file);
// Copies descriptions to the columns of the same label, and returns the labels that the file lacks.
std::vector<std::string> describe_columns(Inspection& inspection,
                                          const std::vector<Column>& schema);
// Whether values of the type `found` keep a promise of the type `promised`, as integers do for "number".
bool fits_type(std::string_view found, std::string_view promised);

}  // namespace sanquan::inspect
