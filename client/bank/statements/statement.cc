#include "client/bank/statements/statement.h"

#include <algorithm>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"
#include "client/bank/statements/marks.h"

namespace sanquan::bank {
namespace statements {
namespace {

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
    SANQUAN_TRY_ASSIGN(Statement statement,
                       statements::choose_reading(sheets, {options, language}));
    statements::link_reversals(statement.lines);
    statements::note_lost_accounts(statement, language);
    return statement;
}

std::string place_of(const StatementLine& line, const Language& language) {
    return line.sheet.empty()
               ? language.say("row {0}", "第 {0} 行", line.row)
               : language.say("row {0} of sheet {1}", "工作表“{1}”第 {0} 行", line.row, line.sheet);
}

}  // namespace sanquan::bank
