// A CSV file, an Excel workbook or an HTML table as rows of UTF-8 cells, for the import commands.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::imports {

// BOUND: the file itself, what a workbook unpacks to, and the cells of all its sheets.
constexpr std::size_t kSheetFileBytesMax = 64U << 20U;
constexpr std::size_t kSheetUnpackedBytesMax = 128U << 20U;
constexpr std::size_t kSheetCellsMax = 5'000'000;

// Why a cell that is fine as a name or a code has two readings as an amount.
enum class AmountDoubt : std::uint8_t { kNone, kMerged, kRounded, kReshaped };

struct SheetCell {
    // What the author saw, or a mark of cell_faults.h. A workbook's date is "2026-12-01" or "2026-12-01 09:30:00".
    std::string text;
    bool is_number = false;  // a workbook stored a number, so a point in it is the decimal sign
    bool is_copy = false;    // the text belongs to a merged cell that begins in a row above
    bool counts_from_1904 = false;
    AmountDoubt doubt = AmountDoubt::kNone;
    std::shared_ptr<const std::string> earlier = nullptr;  // set only where it differs from `text`

    // The text as releases up to dc14a9b read it. References and identifiers on ledgers were made of it.
    [[nodiscard]] const std::string& earlier_text() const { return earlier ? *earlier : text; }

    // Changes the text, and keeps the earlier one.
    void show(std::string shown);
};

struct SheetRow {
    std::size_t number = 0;  // as a spreadsheet program shows it
    std::vector<SheetCell> cells;
    std::size_t separators = 0;  // in a CSV row, counting those before blank cells at its end
    bool is_hidden = false;      // by hand or by a filter
};

struct Sheet {
    std::string name;  // empty for CSV
    std::vector<SheetRow> rows;

    // Drops blank cells at the row's end, and a row that has no others.
    void add(SheetRow row);
};

// The row with the earlier text in every cell.
SheetRow earlier_row(const SheetRow& row);

// The visible sheets of a file, whose content decides its format. Without `encoding`, that of a text is guessed.
// kBadEncoding, kTooLong.
Result<std::vector<Sheet>> read_sheets(std::string_view bytes, const std::string& encoding,
                                       const Language& language);

// Whether the text is a table in HTML or XML, which many portals export under the name .xls.
bool is_markup_table(std::string_view text);

// The separator that a first line "sep=;" declares, or that fits the beginning of the text best.
char separator_of(std::string_view text);

// UTF-8 text as in RFC 4180, separated by commas, semicolons, tabs or bars. A table in HTML is read as such.
Result<Sheet> read_csv(std::string_view text, const Language& language);

enum class HiddenSheets : std::uint8_t { kSkip, kRead };

// An Office Open XML workbook (ECMA-376). A merged cell's text is repeated in each of its rows.
Result<std::vector<Sheet>> read_workbook(std::string_view bytes, const Language& language,
                                         HiddenSheets hidden = HiddenSheets::kSkip);

}  // namespace sanquan::imports
