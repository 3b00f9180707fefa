#include "client/bank/statements/payout_file.h"

#include <iconv.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/payout_form.h"
#include "client/books/workbook_writer.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::bank {
namespace {

books::Cell payout_cell(const statements::FormColumn& column, const PayoutRow& row,
                        std::size_t number, const PayoutFileOptions& options) {
    using statements::Slot;
    switch (column.slot) {
        case Slot::kNumber:
            return {std::to_string(number), books::CellKind::kNumber};
        case Slot::kAccount:
            return {row.account};
        case Slot::kName:
            return {row.name};
        case Slot::kBank:
            return {row.bank};
        case Slot::kBankCode:
            return {row.bank_code};
        case Slot::kAmount: {
            std::string amount = statements::money_shown(row.amount, options.exponent);
            std::erase(amount, ',');
            return {amount, books::CellKind::kNumber};
        }
        case Slot::kMinorUnits:
            return {std::to_string(row.amount), books::CellKind::kNumber};
        case Slot::kCurrency:
            return {options.currency};
        case Slot::kReference:
            return {row.reference};
        case Slot::kPayerAccount:
            return {options.payer_account};
        case Slot::kPayerName:
            return {options.payer_name};
        case Slot::kFixed:
            break;
    }
    return {column.fixed};
}

Result<std::string> payout_workbook(std::vector<books::Row> rows, const std::string& title) {
    std::size_t width = 0;
    for (const books::Row& row : rows) {
        width = std::max(width, row.cells.size());
    }
    for (books::Row& row : rows) {
        row.cells.resize(width);
    }
    books::ReportSheet sheet{"payouts", title};
    for (const books::Cell& cell : rows.front().cells) {
        sheet.columns.push_back({cell.text, cell.text});
    }
    sheet.rows.assign(rows.begin() + 1, rows.end());
    SANQUAN_TRY_ASSIGN(const auto bytes, books::make_workbook({sheet}));
    return std::string(bytes.begin(), bytes.end());
}

// A bank's program reads this, so an account number is bare digits.
std::string payout_csv(std::vector<books::Row> rows) {
    std::string text;
    for (books::Row& row : rows) {
        for (books::Cell& cell : row.cells) {
            // SECURITY: to a program that splits lines before cells, a line break in a name would begin another transfer.
            std::ranges::replace(cell.text, '\n', ' ');
            text.append(&cell == row.cells.data() ? "" : ",");
            append_csv_cell(text, cell.text, CsvDigits::kNumber);
        }
        text.append("\r\n");
    }
    return text;
}

Result<std::string> encode_payouts(std::string text, const std::string& encoding,
                                   const Language& language) {
    iconv_t converter = iconv_open(encoding.c_str(), "UTF-8");
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return fail(Code::kBadEncoding,
                    language.say("{0} is an unknown encoding; iconv --list names all",
                                 "{0} 不是已知的编码；可用 iconv --list 查看", encoding));
    }
    std::string encoded(4 * (text.size() + 1), '\0');
    char* in = text.data();
    char* out = encoded.data();
    std::size_t left = text.size();
    std::size_t room = encoded.size();
    const std::size_t changed = iconv(converter, &in, &left, &out, &room);
    iconv_close(converter);
    if (changed != 0) {
        return fail(
            Code::kBadEncoding,
            language.say(
                "row {0} has a character that {1} lacks; give --encoding GB18030 or --encoding "
                "UTF-8",
                "第 {0} 行含有 {1} 无法表示的字符；请指定 --encoding GB18030 或 --encoding UTF-8",
                std::count(text.data(), in, '\n') + 1, encoding));
    }
    encoded.resize(encoded.size() - room);
    return encoded;
}

}  // namespace

Result<std::string> make_payout_file(std::span<const PayoutRow> rows,
                                     const PayoutFileOptions& options, const Language& language) {
    statements::PayoutForm form = statements::plain_payout_form(language);
    if (!options.bank_template.empty()) {
        SANQUAN_TRY_ASSIGN(form, statements::read_payout_form(options.bank_template, language));
    }
    std::vector<books::Row> table;
    for (const std::vector<std::string>& texts : form.head) {
        books::Row& row = table.emplace_back();
        for (const std::string& text : texts) {
            row.cells.push_back({text});
        }
    }
    for (std::size_t i = 0; i < rows.size(); ++i) {
        books::Row& row = table.emplace_back();
        for (const statements::FormColumn& column : form.columns) {
            row.cells.push_back(payout_cell(column, rows[i], i + 1, options));
        }
    }
    if (options.is_workbook) {
        return payout_workbook(std::move(table), form.sheet.empty() ? "Sheet1" : form.sheet);
    }
    std::string text = payout_csv(std::move(table));
    if (options.encoding.empty()) {
        return text.insert(0, kCsvByteOrderMark);
    }
    return encode_payouts(std::move(text), options.encoding, language);
}

}  // namespace sanquan::bank
