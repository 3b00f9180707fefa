// The tables of a file, row by row, for an inspection. The bytes decide the format, never the file's name. Any thread.
#pragma once

#include <cstddef>
#include <filesystem>
#include <span>
#include <string>
#include <string_view>

#include "client/inspect/rows/dialect.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::inspect {

// BOUND: the columns of one table, the tables of one file, and a column's name.
constexpr std::size_t kColumnsMax = 4'096;
constexpr std::size_t kTablesMax = 1'000;
constexpr std::size_t kHeadingBytesMax = 256;

// UTF-8 texts without spaces and tabs around them. A damaged file may leave stray bytes in them.
// They live only during the call that is given them.
using Cells = std::span<const std::string_view>;

class RestSearch;

class RowSink {
  public:
    virtual ~RowSink() = default;

    // The readers guess what the sink does not state, and tell it what they used for each table.
    [[nodiscard]] virtual Dialect stated_dialect() const { return {}; }
    virtual void note_dialect(const Dialect& /*used*/) {}
    virtual void note_doubtful_headings() {}
    // Version 1 of the inspector finds other rows or names in this file.
    virtual void note_new_reading() {}

    // The name is that of a sheet, of a file in an archive, or both as "FILE/SHEET". Otherwise it is empty.
    virtual void begin_table(const std::string& name) = 0;
    // Appends a column, also after some rows, which then lack it. Without a heading, the third is called "#3".
    // Names differ within a table.
    virtual void add_column(const std::string& name) = 0;
    // At most one cell for each column. Empty cells at the end are left out, and a row of nothing else is never given.
    virtual void add_row(Cells cells) = 0;
    // A title, a note, a total or the envelope of JSON records. It is no row, but it may hold identifiers.
    virtual void add_margin(Cells cells) = 0;
    virtual void end_table() = 0;
    // Takes all that is in no table. Without one, those bytes are not read.
    virtual RestSearch* rest_search() { return nullptr; }
    // A file in an archive could not be read, or not to its end. No table is open.
    virtual void skip_file(const std::string& name, const Error& reason) = 0;
};

// kBadEncoding for what is no table or is damaged, and kTooLong past a limit; both mean "not inspected", and their sentences
// quote no cell. The sink may have got rows by then, and each table that began has ended. Any other code is a failure to read.
Status load_rows(const std::filesystem::path& file, RowSink& sink, const Language& language);
Status read_rows(std::string_view bytes, RowSink& sink, const Language& language);

}  // namespace sanquan::inspect
