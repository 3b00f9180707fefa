#include "client/formats/sheets/sheet.h"

#include <iconv.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "client/formats/sheets/cell_values.h"
#include "ledger/base/text.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::cli {
namespace {

std::string encoding_of(std::string_view bytes) {
    if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) {
        return "UTF-16";
    }
    return bytes.starts_with(kCsvByteOrderMark) || check_utf8(bytes) ? "UTF-8" : "GB18030";
}

Result<std::string> to_utf8(std::string bytes, const std::string& encoding, SheetLanguage say) {
    iconv_t converter = iconv_open("UTF-8", encoding.c_str());
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return fail(Code::kBadEncoding,
                    encoding + say(" is an unknown encoding; iconv --list names all",
                                   " 不是已知的编码；可用 iconv --list 查看"));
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
    if (left > 0 || text.find('\0') != std::string::npos) {
        return fail(Code::kBadEncoding, say("cannot read the file as ", "无法按此编码读取文件：") +
                                            encoding +
                                            say("; save it as CSV UTF-8, or give --encoding",
                                                "；请另存为 CSV UTF-8，或指定 --encoding"));
    }
    return text.erase(0, text.starts_with(kCsvByteOrderMark) ? kCsvByteOrderMark.size() : 0);
}

}  // namespace

void Sheet::add(SheetRow row) {
    while (!row.cells.empty() && plain_cell(row.cells.back().text).empty()) {
        row.cells.pop_back();
    }
    if (!row.cells.empty()) {
        rows.push_back(std::move(row));
    }
}

Result<std::vector<Sheet>> read_sheets(std::string_view bytes, const std::string& encoding,
                                       SheetLanguage say) {
    if (bytes.starts_with("PK\x03\x04")) {
        return read_workbook(bytes, say);
    }
    if (bytes.starts_with("\xD0\xCF\x11\xE0")) {
        return fail(
            Code::kBadEncoding,
            say("this is an .xls, .et or encrypted workbook; save it as .xlsx without a password",
                "这是 .xls、.et 或加密的工作簿；请另存为不带密码的 .xlsx"));
    }
    SANQUAN_TRY_ASSIGN(
        const auto text,
        to_utf8(std::string(bytes), encoding.empty() ? encoding_of(bytes) : encoding, say));
    std::vector<Sheet> sheets(1);
    SANQUAN_TRY_ASSIGN(sheets.front(), read_csv(text, say));
    return sheets;
}

}  // namespace sanquan::cli
