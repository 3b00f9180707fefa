#include "client/import/sheets/sheet.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "client/import/sheets/binary_workbook.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/encoding.h"
#include "ledger/base/text.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::imports {
namespace {

void drop_blank_end(SheetRow& row) {
    while (!row.cells.empty() && plain_cell(row.cells.back().text).empty()) {
        row.cells.pop_back();
    }
}

Result<std::string> to_utf8(std::string bytes, const std::string& encoding,
                            const Language& language) {
    iconv_t converter = iconv_open("UTF-8", encoding.c_str());
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return fail(Code::kBadEncoding,
                    language.say("{0} is an unknown encoding; iconv --list names all",
                                 "{0} 不是已知的编码；可用 iconv --list 查看", encoding));
    }
    std::string text;
    std::array<char, 16'384> piece{};
    char* in = bytes.data();
    std::size_t left = bytes.size();
    for (bool more = left > 0; more;) {
        char* out = piece.data();
        std::size_t room = piece.size();
        more = iconv(converter, &in, &left, &out, &room) == SIZE_MAX && errno == E2BIG;
        text.append(piece.data(), piece.size() - room);
    }
    iconv_close(converter);
    if (left > 0) {
        return fail(
            Code::kBadEncoding,
            language.say("cannot read the file as {0}; save it as CSV UTF-8, or give --encoding",
                         "无法按此编码读取文件：{0}；请另存为 CSV UTF-8，或指定 --encoding",
                         encoding));
    }
    return text.erase(0, text.starts_with(kCsvByteOrderMark) ? kCsvByteOrderMark.size() : 0);
}

Result<Sheet> read_text(std::string_view bytes, const std::string& encoding,
                        const Language& language) {
    SANQUAN_TRY_ASSIGN(const auto text, to_utf8(std::string(bytes), encoding, language));
    if (const std::size_t zero = text.find('\0'); zero != std::string_view::npos) {
        return fail(Code::kBadEncoding,
                    language.say("line {0} has an invisible NUL character; remove it, or give "
                                 "--encoding if the file is in UTF-16 or UTF-32",
                                 "第 {0} 行含有不可见的 NUL 字符；请将其删除；若文件为 UTF-16 或 "
                                 "UTF-32 编码，请指定 --encoding",
                                 std::ranges::count(text.substr(0, zero), '\n') + 1));
    }
    return read_csv(text, language);
}

// Earlier releases read every such file as GB18030, and may have booked its garbled references.
Result<Sheet> read_legacy_text(std::string_view bytes, const Language& language) {
    auto earlier = read_text(bytes, "GB18030", language);
    const std::string guess = guess_table_encoding(bytes);
    if (guess == "GB18030") {
        return earlier;
    }
    auto sheet = read_text(bytes, guess, language);
    if (!sheet || !earlier) {
        return sheet ? sheet : earlier;
    }
    for (std::size_t i = 0; i < std::min(sheet->rows.size(), earlier->rows.size()); ++i) {
        std::vector<SheetCell>& cells = sheet->rows[i].cells;
        const std::vector<SheetCell>& garbled = earlier->rows[i].cells;
        for (std::size_t j = 0; j < std::min(cells.size(), garbled.size()); ++j) {
            cells[j].show(std::exchange(cells[j].text, garbled[j].text));
        }
    }
    return sheet;
}

}  // namespace

void SheetCell::show(std::string shown) {
    if (shown != text && !earlier) {
        earlier = std::make_shared<const std::string>(text);
    }
    text = std::move(shown);
}

SheetRow earlier_row(const SheetRow& row) {
    SheetRow earlier{row.number, {}, row.separators, row.is_hidden};
    for (const SheetCell& cell : row.cells) {
        earlier.cells.push_back({cell.earlier_text(), cell.is_number && !cell.is_copy});
    }
    drop_blank_end(earlier);
    return earlier;
}

void Sheet::add(SheetRow row) {
    drop_blank_end(row);
    if (!row.cells.empty()) {
        rows.push_back(std::move(row));
    }
}

Result<std::vector<Sheet>> read_sheets(std::string_view bytes, const std::string& encoding,
                                       const Language& language) {
    if (bytes.starts_with("PK\x03\x04")) {
        return read_workbook(bytes, language);
    }
    if (is_binary_workbook(bytes)) {
        return read_binary_workbook(bytes, language);
    }
    std::string known = encoding.empty() ? marked_encoding(bytes) : encoding;
    if (known.empty() && check_utf8(bytes)) {
        known = "UTF-8";
    }
    std::vector<Sheet> sheets(1);
    SANQUAN_TRY_ASSIGN(sheets.front(), known.empty() ? read_legacy_text(bytes, language)
                                                     : read_text(bytes, known, language));
    return sheets;
}

}  // namespace sanquan::imports
