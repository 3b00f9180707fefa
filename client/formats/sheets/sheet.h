// A CSV file or an Excel workbook as rows of UTF-8 cells, for the import commands.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::cli {

// BOUND: the file itself, what a workbook unpacks to, and the cells of all its sheets.
constexpr std::size_t kSheetFileBytesMax = 64U << 20U;
constexpr std::size_t kSheetUnpackedBytesMax = 128U << 20U;
constexpr std::size_t kSheetCellsMax = 5'000'000;

// The language of refusals.
struct SheetLanguage {
    bool chinese = false;
    std::string operator()(const char* english, const char* chinese_text) const {
        return chinese ? chinese_text : english;
    }
};

struct SheetCell {
    std::string text;        // a workbook's date is "2026-12-01" or "2026-12-01 09:30:00"
    bool is_number = false;  // a workbook stored a number, so a point in it is the decimal sign
};

struct SheetRow {
    std::size_t number = 0;  // as a spreadsheet program shows it
    std::vector<SheetCell> cells;
    std::size_t separators = 0;  // in a CSV row, counting those before blank cells at its end
};

struct Sheet {
    std::string name;  // empty for CSV
    std::vector<SheetRow> rows;

    // Drops blank cells at the row's end, and a row that has no others.
    void add(SheetRow row);
};

// The visible sheets of a file, whose content decides its format. Without `encoding`, text is UTF-8, UTF-16 or GB18030.
// kBadEncoding, kTooLong.
Result<std::vector<Sheet>> read_sheets(std::string_view bytes, const std::string& encoding,
                                       SheetLanguage say);

// UTF-8 text as in RFC 4180, separated by commas, semicolons, tabs or bars.
Result<Sheet> read_csv(std::string_view text, SheetLanguage say);

// An Office Open XML workbook (ECMA-376). A formula yields its stored result.
Result<std::vector<Sheet>> read_workbook(std::string_view bytes, SheetLanguage say);

}  // namespace sanquan::cli
