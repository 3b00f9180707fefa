#include "node/reports/books/account_book.h"

#include <utility>

#include "ledger/model/state_keys.h"
#include "node/reports/books/invoice_tables.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::accounting {

using journal::Cell;
using journal::Table;
using journal::Type;

namespace {

Cell opening_cell() { return {"opening", "期初余额"}; }
Cell closing_cell() { return {"closing", "期末余额"}; }

void keep_if_same(std::string& kept, const std::string& other) {
    if (kept != other) {
        kept.clear();
    }
}

// A seller must know its customer to invoice it, although the journal shows a grantor no uses.
journal::Row own_side_of(journal::Row row, const Payment& payment, const std::string& party) {
    std::erase_if(row.movements, [&](const journal::Movement& one) { return one.party != party; });
    if (payment.gross != 0 && (party == payment.seller || party == payment.buyer)) {
        row.seller = payment.seller;
        row.buyer = payment.buyer;
    }
    if (payment.entry == Entry::kCorrection) {
        row.sender = payment.seller;
    }
    if (is_claim(row)) {
        row.detail.clear();  // the calls have a column of their own
    }
    return row;
}

}  // namespace

Status AccountBook::Flow::add(const journal::Movement* moved, const Figures& more) {
    figures.add(more);
    if (moved != nullptr) {
        Amount& side = moved->is_debit ? debit : credit;
        SANQUAN_TRY_ASSIGN(side, side.plus(moved->amount));
    }
    return {};
}

void AccountBook::Line::add_claim(const journal::Row& claim, const Details& more) {
    if (row.movements.empty()) {
        row.movements = claim.movements;
    } else if (!claim.movements.empty()) {
        // A claim debits nobody, and the total of all credits has not overflowed.
        row.movements[0].amount = *row.movements[0].amount.plus(claim.movements[0].amount);
    }
    row.kind = claim.kind == journal::Kind::kPaidUse ? claim.kind : row.kind;
    keep_if_same(row.seller, claim.seller);
    keep_if_same(row.buyer, claim.buyer);
    keep_if_same(row.subject, claim.subject);
    keep_if_same(row.reference, claim.reference);
    keep_if_same(details.order, more.order);
    keep_if_same(details.licence, more.licence);
    details.figures.add(more.figures);
    details.calls += more.calls;
}

// A day's calls stand at its first claim. At the last, the balance could seem to fall below zero before it.
std::size_t AccountBook::line_of(const journal::Row& row, const Details& details) {
    if (!is_claim(row)) {
        return lines_;
    }
    const std::int64_t day =
        (static_cast<std::int64_t>(row.time.value / 60'000) + span_.zone_minutes) / (24 * 60);
    return lines_of_calls_
        .try_emplace({day, row.asset, details.entry.text, row.buyer == source_.party}, lines_)
        .first->second;
}

Status AccountBook::add(const journal::Row& row, const Details& details, const Item* item) {
    const journal::Movement* moved = row.movement_of(source_.party);
    Subtotal& subtotal = subtotals_[details.entry.text];
    SANQUAN_TRY(total_.add(moved, details.figures));
    SANQUAN_TRY(subtotal.flow.add(moved, details.figures));
    const std::size_t line = line_of(row, details);
    const bool is_new = line == lines_;
    if (is_new) {
        ++lines_;
        ++subtotal.lines;
        subtotal.entry = details.entry;
    }
    if (const std::size_t at = first_row_ + 1 + line; !page_.takes(at)) {
        return at < page_.first ? before_page_.add(moved, {}) : Status();
    }
    Line& kept = on_page_[line];
    if (is_new) {
        kept = {row, details};
    } else {
        kept.add_claim(row, details);
    }
    if (item != nullptr) {
        kept.items.emplace(item->serial, item);
    }
    return {};
}

Status AccountBook::fill(Invoicing* invoicing) {
    const journal::Account account{source_.party, balance_.currency};
    SANQUAN_TRY(source_.walk([&](const journal::Row& shown, const journal::Row& whole) -> Status {
        if (whole.currency != account.currency) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const Payment payment, payment_of(source_.state, whole));
        const Details details = details_of(payment, shown, account.party);
        SANQUAN_TRY_ASSIGN(const Item* item, invoicing == nullptr
                                                 ? Result<const Item*>(nullptr)
                                                 : invoicing->add(payment, shown, details));
        if (!account.lists(shown) && details.figures == Figures()) {
            return {};
        }
        return add(own_side_of(shown, payment, account.party), details, item);
    }));
    if (sum_of(total_.credit) - sum_of(total_.debit) !=
        sum_of(balance_.closing) - sum_of(balance_.opening)) {
        return fail(Code::kStateMismatch,
                    "the statement does not add up to the balance; ask another node");
    }
    return {};
}

Table AccountBook::statement_table(bool with_invoices) {
    Table table = journal::statement_table();
    append(table.columns, Details::columns());
    if (with_invoices) {
        append(table.columns,
               {{"invoices", "已登记发票", Type::kList}, {"invoice_status", "开票状态"}});
    }
    return table;
}

Status AccountBook::write_statement(Table& table, bool with_invoices) const {
    const auto write_edge = [&](std::vector<Cell> cells, const Cell& entry,
                                const Figures& figures) {
        cells.push_back(entry);
        append(cells, figures.cells());
        cells.resize(table.columns.size());
        table.rows.push_back(std::move(cells));
    };
    journal::Account account{source_.party, balance_.currency, balance_.opening};
    if (page_.takes(first_row_)) {
        write_edge(account.opening_cells(span_.before), opening_cell(), {});
    }
    SANQUAN_TRY_ASSIGN(account.balance, account.balance.plus(before_page_.credit));
    SANQUAN_TRY_ASSIGN(account.balance, account.balance.minus(before_page_.debit));
    for (const auto& [number, line] : on_page_) {
        SANQUAN_TRY_ASSIGN(auto cells, account.book(line.row));
        SANQUAN_TRY_ASSIGN(auto details, line.details.cells(source_));
        append(cells, std::move(details));
        if (with_invoices) {
            Tally tally;
            for (const auto& [serial, item] : line.items) {
                tally.add(*item);
            }
            append(cells, {tally.invoices_cell(), tally.status_cell()});
        }
        table.rows.push_back(std::move(cells));
    }
    if (page_.takes(end_row() - 1)) {
        account = {source_.party, balance_.currency, balance_.closing, total_.debit, total_.credit};
        write_edge(account.closing_cells(span_.last, span_.last_time), closing_cell(),
                   total_.figures);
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
