#include "node/reports/books/account_book.h"

#include <utility>

#include "ledger/model/state_keys.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::accounting {

using journal::Cell;
using journal::Table;
using journal::Type;

Status AccountBook::Flow::add(const journal::Movement* moved, const Figures& more) {
    figures.add(more);
    if (moved != nullptr) {
        Amount& side = moved->is_debit ? debit : credit;
        SANQUAN_TRY_ASSIGN(side, side.plus(moved->amount));
    }
    return {};
}

Result<journal::Place> AccountBook::add(const StatementLine& added) {
    const auto& [row, details] = added;
    const journal::Movement* moved = row.movement_of(source_.party);
    Subtotal& subtotal = subtotals_[details.entry.text];
    SANQUAN_TRY(total_.add(moved, details.figures));
    SANQUAN_TRY(subtotal.flow.add(moved, details.figures));
    journal::Place line = row.place;
    if (is_claim(row)) {
        const DayOfCalls calls = added.day_of_calls(source_.party, span_.zone_minutes);
        line = lines_of_calls_.try_emplace(calls, line).first->second;
    }
    if (line == row.place) {
        ++lines_;
        ++subtotal.lines;
        subtotal.entry = details.entry;
    }
    return line;
}

Status AccountBook::fill(Matched& matched) {
    const journal::Account account{source_.party, balance_.currency};
    SANQUAN_TRY(source_.walk([&](const journal::Row& shown, const journal::Row& whole) -> Status {
        if (whole.currency != account.currency) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const Payment payment, payment_of(source_.state, whole));
        const Details details = details_of(payment, shown, account.party);
        SANQUAN_TRY_ASSIGN(const Item* item, matched.invoicing.add(payment, shown, details));
        if (const auto line = make_line(account.party, payment, shown, details)) {
            SANQUAN_TRY_ASSIGN(const journal::Place place, add(*line));
            if (item != nullptr) {
                matched.items.try_emplace({place, item->serial}, item);
            }
        }
        return {};
    }));
    if (sum_of(total_.credit) - sum_of(total_.debit) !=
        sum_of(balance_.closing) - sum_of(balance_.opening)) {
        return fail(Code::kStateMismatch,
                    "the statement does not add up to the balance; ask another node");
    }
    return {};
}

Table AccountBook::summary_table() {
    Table table{"summary",
                "收支汇总",
                {{"currency", "币种"},
                 {"entry", "摘要"},
                 {"lines", "笔数", Type::kNumber},
                 {"debit", "支出", Type::kMoney},
                 {"credit", "收入", Type::kMoney},
                 {"balance", "余额", Type::kMoney}}};
    append(table.columns, Figures::columns());
    return table;
}

void AccountBook::write_summary(Table& table) const {
    const auto write = [&](const Subtotal& sum, const Cell& balance) {
        const Flow& flow = sum.flow;
        table.rows.push_back({balance_.currency, sum.entry, sum.lines == 0 ? Cell() : sum.lines,
                              flow.debit.is_zero() ? Cell() : flow.debit,
                              flow.credit.is_zero() ? Cell() : flow.credit, balance});
        append(table.rows.back(), flow.figures.cells());
    };
    write({opening_cell(), 0, {}}, balance_.opening);
    for (const auto& [word, subtotal] : subtotals_) {
        write(subtotal, {});
    }
    write({closing_cell(), lines_, total_}, balance_.closing);
}

Table AccountBook::balances_table() {
    return {"balances",
            "月度余额",
            {{"party", "本方", Type::kParty},
             {"credit_code", "统一社会信用代码"},
             {"month", "月份"},
             {"state", "状态"},
             {"currency", "币种"},
             {"opening", "期初余额", Type::kMoney},
             {"credit", "收入", Type::kMoney},
             {"debit", "支出", Type::kMoney},
             {"closing", "期末余额", Type::kMoney},
             {"opening_height", "期初区块高度", Type::kNumber},
             {"closing_height", "期末区块高度", Type::kNumber},
             {"key", "余额记录"}}};
}

void AccountBook::write_balances(Table& table, const std::string& month) const {
    table.rows.push_back({source_.party, credit_code_cell(source_.party), month,
                          span_.is_closed ? Cell("closed", "已结束") : Cell("running", "尚未结束"),
                          balance_.currency, balance_.opening, total_.credit, total_.debit,
                          balance_.closing, span_.before, span_.last,
                          keys::balance(source_.party, balance_.currency)});
}

}  // namespace sanquan::accounting
