#include "client/bank/statements/statement.h"

#include <algorithm>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"
#include "client/bank/statements/marks.h"

namespace sanquan::bank {
namespace statements {
namespace {

Status add_typed_opening(Draft& draft, const Reading& reading) {
    const std::string& typed = reading.options.opening;
    if (typed.empty()) {
        return {};
    }
    const auto value = WrittenMoney(typed.substr(0, typed.find(':')))
                           .minor_units('.', reading.options.exponent, reading.language);
    if (!value) {
        return fail(Code::kBadRequest,
                    reading.language.say("--opening takes an amount such as 10000.00",
                                         "--opening 应为金额，如 10000.00"));
    }
    draft.figures.push_back({Measure::kOpening, *value, "--opening", 0, {}});
    return {};
}

void note_lost_accounts(Statement& statement, const Language& language) {
    const auto lost = std::ranges::find_if(
        statement.lines, [](const StatementLine& line) { return !line.partial_account.empty(); });
    if (lost != statement.lines.end()) {
        statement.notes.push_back(
            language.say("Account numbers that are masked, or that a spreadsheet has rounded, "
                         "identify nobody. The first is {0} in {1}.",
                         "被隐去部分数字或被表格软件舍入的账号不能用于识别会员，如{1}的 {0}。",
                         excerpt(lost->partial_account), place_of(*lost, language)));
    }
}

Result<Statement> settle_draft(Draft& draft, const Reading& reading) {
    SANQUAN_TRY(narrow_to_account(draft, reading));
    SANQUAN_TRY(add_typed_opening(draft, reading));
    SANQUAN_TRY_ASSIGN(Statement statement, chain_lines(draft, reading));
    SANQUAN_TRY(check_figures(draft, statement, reading));
    link_reversals(statement.lines);
    note_lost_accounts(statement, reading.language);
    return statement;
}

}  // namespace

void widen_period(Statement& statement, const std::string& day) {
    if (!day.empty()) {
        statement.first_day =
            statement.first_day.empty() ? day : std::min(statement.first_day, day);
        statement.last_day = std::max(statement.last_day, day);
    }
}

}  // namespace statements

Result<Statement> read_statement(std::string_view bytes, const StatementOptions& options,
                                 const Language& language) {
    if (bytes.starts_with("%PDF")) {
        return fail(Code::kBadEncoding,
                    language.say("this is a PDF file; export the statement as Excel or CSV",
                                 "这是 PDF 文件；请将对账单导出为 Excel 或 CSV"));
    }
    SANQUAN_TRY_ASSIGN(const auto sheets, imports::read_sheets(bytes, options.encoding, language));
    statements::Reading reading{options, language};
    SANQUAN_TRY_ASSIGN(auto draft, statements::read_draft(sheets, reading));
    auto statement = statements::settle_draft(draft, reading);
    if (!statement && draft.has_negative_debits) {
        reading.doubts_signs = true;
        SANQUAN_TRY_ASSIGN(draft, statements::read_draft(sheets, reading));
        if (auto other = statements::settle_draft(draft, reading)) {
            return other;
        }
    }
    return statement;
}

std::string place_of(const StatementLine& line, const Language& language) {
    return line.sheet.empty()
               ? language.say("row {0}", "第 {0} 行", line.row)
               : language.say("row {0} of sheet {1}", "工作表“{1}”第 {0} 行", line.row, line.sheet);
}

}  // namespace sanquan::bank
