// Goal: the records of an .xls workbook give a well-formed table or a refusal, and a cut file never passes for another table.
// Method: any bytes are read as bare records, whole and cut in half. The container around them is libgsf's to parse.
#include <string>
#include <vector>

#include "client/import/sheets/binary_workbook.h"
#include "client/import/sheets/compound_file.h"
#include "ledger/base/text.h"
#include "tests/fuzz/fuzz.h"

namespace {

std::string checked_cells(const std::vector<sanquan::imports::Sheet>& sheets) {
    std::string all;
    for (const auto& sheet : sheets) {
        all.append(sheet.name).append("\n");
        std::size_t above = 0;
        for (const auto& row : sheet.rows) {
            REQUIRE_THAT(row.number > above && !row.cells.empty());
            above = row.number;
            for (const auto& cell : row.cells) {
                all.append(cell.text).append("|");
            }
        }
    }
    REQUIRE_THAT(sanquan::check_utf8(all).has_value());
    return all;
}

}  // namespace

int fuzz_xls(const std::uint8_t* data, std::size_t size) {
    using namespace sanquan;
    const ByteView bytes = fuzz::input(data, size);
    if (bytes.starts_with(imports::kCompoundFileMark)) {
        return 0;
    }
    const auto whole = imports::read_binary_workbook(bytes, {});
    if (!whole) {
        REQUIRE_THAT(whole.error().code == Code::kBadEncoding ||
                     whole.error().code == Code::kTooLong);
        return 0;
    }
    const std::string cells = checked_cells(*whole);
    const auto half = imports::read_binary_workbook(bytes.substr(0, size / 2), {});
    REQUIRE_THAT(!half || checked_cells(*half) == cells);
    return 0;
}
