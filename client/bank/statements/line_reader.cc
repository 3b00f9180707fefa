#include "client/bank/statements/line_reader.h"

#include <algorithm>
#include <array>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/marks.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/heading_parts.h"
#include "client/support/pattern.h"

namespace sanquan::bank::statements {
namespace {

constexpr std::array kAmountFields = {Field::kAmount, Field::kCredit, Field::kDebit};
constexpr std::size_t kDateDigits = 8;
constexpr std::size_t kCardNumberDigits = 16;
constexpr std::size_t kAccountDigitsMin = 6;
// BOUND: a pattern recurses for each byte that it matches.
constexpr std::size_t kPartyBytesMax = 400;

// Takes "名称6222…", "6222…-名称" and "名称(6222…)" apart. A name may hold a date, and a letter may belong to the number.
void split_joined_party(StatementLine& line) {
    static const Pattern kLast(R"((.*?[^ (\[:,;|_-])([ (\[:,;|_-]*)([\d*]{9,})[)\]]?)");
    static const Pattern kFirst(R"([(\[]?([\d*]{9,})([ )\]:,;|_-]*)([^\d*].*))");
    if (line.name.size() > kPartyBytesMax || !has_digit(line.name)) {
        return;
    }
    const auto first = kFirst.match(line.name);
    const auto found = first ? first : kLast.match(line.name);
    if (!found) {
        return;
    }
    const std::string& name = found->at(first ? 3 : 1).text;
    const std::string& number = found->at(first ? 1 : 3).text;
    const char edge = first ? name.front() : name.back();
    const bool is_apart = !is_ascii(edge) || edge == ')' || edge == '.' ||
                          (!found->at(2).text.empty() && edge >= 'A');
    if (is_apart && (line.account.empty() || line.account == number)) {
        line.name = name;
        line.account = number;
    }
}

// Takes "6222…/名称" apart, in either order.
void split_party(std::string text, StatementLine& line) {
    std::ranges::replace(text, '/', ' ');
    for (const std::string_view word : imports::listed_words(text)) {
        if (word.size() >= kAccountDigitsMin &&
            word.find_first_not_of("0123456789*-") == std::string_view::npos) {
            line.account = word;
        } else if (!word.empty()) {
            line.name.append(line.name.empty() ? "" : " ").append(word);
        }
    }
    split_joined_party(line);
}

}  // namespace

using imports::SheetRow;

LineReader::LineReader(Layout layout, std::span<const SheetRow> rows, const Reading& reading)
    : layout_(std::move(layout)),
      reading_(reading),
      decimal_sign_(reading.options.decimal_sign),
      side_of_code_one_(reading.side_of_code_one) {
    for (const Field field : {Field::kDate, Field::kTime, Field::kValueDate}) {
        for (const std::size_t column : layout_.columns(field)) {
            const auto has_date = [&](const SheetRow& row) {
                return has_amount(row) &&
                       imports::read_cell_date(value_at(row, column), imports::DateOrder::kDayFirst,
                                               {});
            };
            const bool is_only_one = dates_.empty() && !layout_.has(Field::kValueDate);
            if (field != Field::kTime || is_only_one ||
                std::ranges::any_of(rows.first(std::min<std::size_t>(rows.size(), 10)), has_date)) {
                dates_.emplace_back(column,
                                    imports::DateColumn(rows, column, reading.options.date_order,
                                                        reading.language));
            }
        }
    }
    for (const SheetRow& row : rows) {
        learn_habits(row);
    }
}

void LineReader::learn_habits(const SheetRow& row) {
    for (const Field field : {Field::kAmount, Field::kCredit, Field::kDebit, Field::kBalance}) {
        if (decimal_sign_ == 0 && !layout_.text(row, field).empty() &&
            !row.cells[layout_.columns(field).front()].is_number) {
            decimal_sign_ = imports::decimal_sign_of(WrittenMoney(layout_.text(row, field)).number);
        }
    }
    if (const std::string code = layout_.text(row, Field::kDirection); is_bare_code(code)) {
        has_bare_codes_ = true;
        // Most banks number debit and credit as 0 and 1, or as 1 and 2.
        if (code != "1" && has_party(row) && reading_.side_of_code_one == 0) {
            side_of_code_one_ = code == "0" ? 1 : -1;
        }
    }
    const bool is_single = layout_.has(Field::kAmount);
    const WrittenMoney written(layout_.text(row, is_single ? Field::kAmount : Field::kDebit));
    if (written.number.find_first_of("123456789") != std::string::npos &&
        !day(row).value_or("").empty()) {
        has_signed_amounts_ = has_signed_amounts_ || written.is_negative;
        if (!is_single || stated_side(row) < 0) {
            has_negative_debits_ = has_negative_debits_ || written.is_negative;
            signed_debit_votes_ +=
                written.is_negative && !says_reversal(remark(row).value_or("")) ? 1 : -1;
        }
    }
    for (const Field field : {Field::kAccount, Field::kPayerAccount, Field::kPayeeAccount}) {
        if (!keeps_long_numbers_) {
            const std::string account = layout_.text(row, field);
            keeps_long_numbers_ = account.size() >= kCardNumberDigits && !is_masked(account) &&
                                  !imports::is_rounded_code(account);
        }
    }
}

tl::unexpected<Error> LineReader::refuse(const SheetRow& row, std::size_t column,
                                         const Error& error) const {
    return fail(error.code,
                reading_.language.say("cell {0} has \"{1}\": {2}", "单元格 {0} 的内容为“{1}”：{2}",
                                      imports::cell_address(column, row.number),
                                      excerpt(value_at(row, column)), error.context));
}

Result<std::string> LineReader::day(const SheetRow& row) const {
    for (const auto& [column, dates] : dates_) {
        const std::string text = value_at(row, column);
        if (text.empty()) {
            continue;
        }
        SANQUAN_TRY(imports::check_cell(row, column, reading_.language));
        // A footer's "打印时间: 2026-11-04" is not the date of a line.
        const std::string label =
            has_digit(text) ? text.substr(0, text.find_first_of(imports::kCellDigits)) : "";
        const bool is_labelled =
            !std::ranges::all_of(label, is_ascii) || label.find(':') != std::string::npos;
        imports::SheetCell cell = is_labelled ? imports::SheetCell{label} : row.cells[column];
        if (std::min(text.find_first_not_of(imports::kCellDigits), text.size()) > kDateDigits + 1) {
            cell.text = text.substr(0, kDateDigits);  // the time follows without a blank
        }
        auto found = dates.read(cell);
        if (!found) {
            return refuse(row, column, found.error());
        }
        return found;
    }
    return std::string();
}

Result<std::optional<std::int64_t>> LineReader::money(const SheetRow& row, Field field) const {
    const std::string text = layout_.text(row, field);
    if (text.empty()) {
        return std::nullopt;
    }
    const std::size_t column = layout_.columns(field).front();
    const imports::SheetCell& cell = row.cells[column];
    if (cell.is_copy) {  // a merged cell counts once
        return std::nullopt;
    }
    SANQUAN_TRY(imports::check_cell(row, column, reading_.language));
    const auto units = WrittenMoney(text).minor_units(cell.is_number ? '.' : decimal_sign_,
                                                      reading_.options.exponent, reading_.language);
    if (!units) {
        return refuse(row, column, units.error());
    }
    return *units;
}

Result<std::optional<std::int64_t>> LineReader::balance(const SheetRow& row) const {
    return money(row, layout_.has(Field::kBalance) ? Field::kBalance : Field::kDayBalance);
}

bool LineReader::has_amount(const SheetRow& row) const {
    return std::ranges::any_of(kAmountFields, [&](Field field) {
        return money(row, field).value_or(std::nullopt).value_or(0) != 0;
    });
}

bool LineReader::has_party(const SheetRow& row) const {
    return std::ranges::any_of(std::array{Field::kName, Field::kAccount, Field::kParty,
                                          Field::kPayerName, Field::kPayeeName},
                               [&](Field field) { return !layout_.text(row, field).empty(); });
}

// Only balances can prove that such numbers were understood.
bool LineReader::is_bare_code(const std::string& word) const {
    return layout_.has(Field::kBalance) && layout_.side_codes().empty() &&
           (word == "0" || word == "1" || word == "2");
}

int LineReader::stated_side(const SheetRow& row) const {
    if (!layout_.has(Field::kDirection) ||
        layout_.columns(Field::kDirection).front() >= row.cells.size()) {
        return 0;
    }
    const std::string word =
        imports::plain_cell(row.cells[layout_.columns(Field::kDirection).front()].text);
    if (const auto code = layout_.side_codes().find(code_key(word));
        code != layout_.side_codes().end()) {
        return code->second;
    }
    if (is_bare_code(word)) {
        return word == "1" ? side_of_code_one_ : -side_of_code_one_;
    }
    return side_of(word);
}

bool LineReader::is_own(const SheetRow& row, Field field, const Scope& scope) const {
    const std::string account = compact_account(layout_.text(row, field));
    return !account.empty() &&
           (account == scope.account || account == compact_account(reading_.options.account));
}

Status LineReader::read_amount(const SheetRow& row, Entry& entry) const {
    const Language& language = reading_.language;
    SANQUAN_TRY_ASSIGN(const auto single, money(row, Field::kAmount));
    SANQUAN_TRY_ASSIGN(const auto credit, money(row, Field::kCredit));
    SANQUAN_TRY_ASSIGN(const auto debit, money(row, Field::kDebit));
    if (credit.value_or(0) != 0 && debit.value_or(0) != 0) {
        return fail(Code::kBadRequest,
                    language.say(
                        "it has both a credit and a debit; export single transfers, not daily sums",
                        "同时有收入和支出金额；请导出逐笔明细，而非每日汇总"));
    }
    if (!single && !credit && !debit && has_party(row) &&
        !layout_.text(row, Field::kBalance).empty() &&
        std::ranges::none_of(row.cells, &imports::SheetCell::is_copy)) {
        return fail(Code::kBadRequest,
                    language.say("it names a party but has no amount; export the statement again",
                                 "有对方信息但没有金额；请重新导出对账单"));
    }
    const std::int64_t written = single.value_or(credit.value_or(0) + debit.value_or(0));
    int side = debit.value_or(0) != 0 ? -1 : 1;
    if (single) {
        side = stated_side(row);
    }
    if (side == 0 && written != 0 && !has_signed_amounts_) {
        if (layout_.has(Field::kDirection)) {
            return refuse(
                row, layout_.columns(Field::kDirection).front(),
                {Code::kBadRequest,
                 language.say(
                     "neither debit nor credit; say what the bank's codes mean, as in --columns "
                     "credit_code=1,debit_code=2, or name another column with --columns "
                     "direction=HEADING",
                     "无法判断借贷方向；请说明银行的收入和支出代码，如 --columns "
                     "credit_code=1,debit_code=2，或用 --columns direction=列名 指定其他列")});
        }
        if (!layout_.text(row, Field::kAmount).starts_with('+') &&
            !says_reversal(entry.line.remark)) {
            side = is_own(row, Field::kPayerAccount, entry.scope)
                       ? -1
                       : side_of(layout_.text(row, Field::kType));
        }
    }
    const bool are_debits_signed =
        has_negative_debits_ && (signed_debit_votes_ > 0) != reading_.doubts_signs;
    entry.line.amount = side < 0 && !are_debits_signed ? -written : written;
    entry.is_red = entry.line.amount * side < 0;
    return {};
}

void LineReader::read_party(const SheetRow& row, Entry& entry) const {
    StatementLine& line = entry.line;
    // A reversal keeps the payer and the payee of the line that it undoes.
    const bool is_payer =
        is_own(row, Field::kPayeeAccount, entry.scope) ||
        (!is_own(row, Field::kPayerAccount, entry.scope) && (line.amount > 0) != entry.is_red);
    const auto other = [&](Field plain, Field payer, Field payee) {
        const Field role = layout_.has(payer) && (is_payer || !layout_.has(payee)) ? payer : payee;
        return layout_.text(row, layout_.has(plain) ? plain : role);
    };
    line.name = other(Field::kName, Field::kPayerName, Field::kPayeeName);
    line.account = other(Field::kAccount, Field::kPayerAccount, Field::kPayeeAccount);
    line.bank = other(Field::kBank, Field::kPayerBank, Field::kPayeeBank);
    if (line.name.empty()) {
        split_party(layout_.text(row, Field::kParty), line);
    }
    line.account = compact_account(line.account);
    // One card number in ten ends in a zero by itself.
    if (is_masked(line.account) ||
        (!keeps_long_numbers_ && line.account.size() > kCardNumberDigits &&
         imports::is_rounded_code(line.account))) {
        line.partial_account = std::exchange(line.account, {});
    }
}

void LineReader::read_scope(const SheetRow& row, Scope& scope) const {
    if (const std::string account = layout_.text(row, Field::kOwnAccount); has_digit(account)) {
        scope.account = compact_account(account);
    }
    // A number in this column is a code of the bank's own.
    const std::string word = layout_.text(row, Field::kCurrency);
    if (std::string code = currency_in(word); !code.empty()) {
        scope.currency = std::move(code);
    } else if (!word_key(word).empty()) {
        scope.currency = excerpt(imports::upper_cell(word));
    }
    for (const Field field : kAmountFields) {
        if (const WrittenMoney written(layout_.text(row, field)); !written.currency.empty()) {
            scope.currency = written.currency;
        }
    }
}

Result<std::string> LineReader::remark(const SheetRow& row) const {
    std::vector<std::size_t> columns = layout_.columns(Field::kType);
    columns.insert(columns.end(), layout_.columns(Field::kRemark).begin(),
                   layout_.columns(Field::kRemark).end());
    // Some banks do not quote a comma in a remark. That is harmless only in the last column, and with a balance as a check.
    if (row.separators > layout_.header().separators &&
        row.cells.size() > layout_.header().cells.size()) {
        const std::size_t width = layout_.header().cells.size();
        if (std::ranges::count(columns, width - 1) == 0 || !layout_.has(Field::kBalance)) {
            return fail(Code::kBadRequest,
                        reading_.language.say("it has more cells than the header; put quotation "
                                              "marks around the text that has a comma",
                                              "单元格多于表头；请给含逗号的内容加上引号"));
        }
        for (std::size_t column = width; column < row.cells.size(); ++column) {
            columns.push_back(column);
        }
    }
    std::string joined;
    std::string last;
    for (const std::size_t column : columns) {
        if (std::string text = value_at(row, column); !text.empty() && text != last) {
            joined.append(joined.empty() ? "" : " | ").append(text);
            last = std::move(text);
        }
    }
    return joined;
}

Result<Entry> LineReader::read(const SheetRow& row, Scope scope) const {
    Entry entry;
    StatementLine& line = entry.line;
    entry.scope = std::move(scope);
    read_scope(row, entry.scope);
    SANQUAN_TRY_ASSIGN(line.remark, remark(row));
    SANQUAN_TRY(read_amount(row, entry));
    read_party(row, entry);
    const std::string date = layout_.text(row, Field::kDate);
    line.second_of_day = layout_.has(Field::kTime) ? read_clock(layout_.text(row, Field::kTime))
                                                   : imports::read_second_of_day(date);
    if (std::string serial = layout_.text(row, Field::kSerial);
        !imports::is_rounded_code(serial) || keeps_long_numbers_) {
        line.serial = std::move(serial);
    }
    const std::string status = layout_.text(row, Field::kStatus);
    line.mark = entry.is_red || is_flag_set(layout_.text(row, Field::kReversal))
                    ? LineMark::kReversal
                    : mark_of(line, status);
    if (is_flag_set(layout_.text(row, Field::kReturn))) {
        line.mark = LineMark::kReturn;
    }
    SANQUAN_TRY(read_posting(row, entry));
    return entry;
}

Status LineReader::read_posting(const SheetRow& row, Entry& entry) const {
    StatementLine& line = entry.line;
    entry.posting = posting_of(layout_.text(row, Field::kStatus));
    // Without a column of states, the word stands in place of the date or the balance, or in the remark.
    if (says_pending(layout_.text(row, Field::kDate) + ' ' + layout_.text(row, Field::kBalance))) {
        entry.posting = Posting::kPending;
        return {};
    }
    if (entry.posting == Posting::kPosted && layout_.has(Field::kBalance) &&
        says_pending(line.remark)) {
        entry.posting = Posting::kSuspected;
    }
    SANQUAN_TRY_ASSIGN(const auto stated, balance(row));
    line.balance = stated.value_or(0);
    line.is_balance_stated = stated.has_value();
    if (entry.posting == Posting::kUnknown && !stated) {
        return refuse(row, layout_.columns(Field::kStatus).front(),
                      {Code::kBadRequest,
                       reading_.language.say(
                           "an unknown state; if every line is booked, give --columns status=",
                           "无法识别该状态；若各笔均已入账，请加上 --columns status=")});
    }
    return {};
}

}  // namespace sanquan::bank::statements
