// Goal: no cell runs as a formula or steers a terminal. Method: compare the bytes for awkward cells.
#include "ledger/display/csv_writer.h"

#include "tests/support/catch.h"

namespace sanquan {
namespace {

TEST_CASE("csv: formulas stay text and only printed cells lose their control characters",
          "[display]") {
    for (const std::string start : {"=", "+", "-", "@", "＝", "＋", "－", "＠", "  =", "\n"}) {
        CHECK(csv_row({start + "A1"}) == std::string("\"'").append(start).append("A1\"\r\n"));
    }
    std::string printed;
    append_csv_cell(printed, "\t=A1", CsvDigits::kNumber);
    append_csv_cell(printed, "a\x1B[2Jb", CsvDigits::kNumber);
    CHECK(printed == "\"' =A1\"\"a [2Jb\"");
    CHECK(csv_row({"a\x1B[2Jb"}) == "\"a\x1B[2Jb\"\r\n");
    CHECK(csv_row({"", "a,b", "a;b", "a\"b", "1=1"}) == ",\"a,b\",\"a;b\",\"a\"\"b\",1=1\r\n");
}

TEST_CASE("csv: digits are guarded only where they are text", "[display]") {
    std::string line;
    for (const char* digits : {"0", "007", "12345678901", "123456789012"}) {
        append_csv_cell(line.append(" "), digits, CsvDigits::kText);
    }
    CHECK(line == " 0 \"'007\" 12345678901 \"'123456789012\"");
    CHECK(csv_row({"007", "123456789012"}) == "007,123456789012\r\n");
}

}  // namespace
}  // namespace sanquan
