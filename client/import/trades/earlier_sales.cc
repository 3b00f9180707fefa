#include "client/import/trades/earlier_sales.h"

#include <deque>
#include <map>

#include "client/import/trades/damaged_references.h"
#include "client/support/directory.h"

namespace sanquan::imports {
namespace {

constexpr std::string_view kEscapedReturn = "_x000D_";

template <typename Sale>
std::string terms_of(const Sale& sale) {
    return fmt::format("{} {} {} {} {} ", sale.asset, sale.seller, sale.buyer,
                       sale.price.amount.to_string(),
                       sale.price.amount.is_zero() ? "" : sale.price.currency);
}

std::string with_each_replaced(std::string_view text, std::string_view old_text,
                               std::string_view new_text) {
    std::string replaced;
    for (auto at = text.find(old_text); at != std::string_view::npos; at = text.find(old_text)) {
        replaced.append(text.substr(0, at)).append(new_text);
        text.remove_prefix(at + old_text.size());
    }
    return replaced.append(text);
}

// Earlier releases booked a workbook's carriage return as its escape. A file that was saved again may have either or neither.
std::vector<std::string> escaped_spellings(const std::string& cell) {
    return {with_each_replaced(cell, "\r", kEscapedReturn), plain_cell(cell).append(kEscapedReturn),
            with_each_replaced(cell, kEscapedReturn, "\r")};
}

// The booked sales, by what a repeat of each would have in common with it.
class RepeatFinder {
  public:
    RepeatFinder(const BookedSales& booked, const std::vector<TradeRow>& trades) : booked_(booked) {
        for (const TradeRow& trade : trades) {
            // Sorting a file may have swapped the numbers of a sale and of an equal row that was called off.
            if (trade.status != TradeStatus::kSkipped || trade.unfinished.empty()) {
                date_in_file_[trade.reference] = trade.date;
            }
        }
        for (const auto& [reference, sale] : booked.by_reference) {
            if (reference.starts_with("row-") && !date_in_file_.contains(reference)) {
                derived_[reference.substr(0, reference.rfind('-'))].push_back(reference);
            }
            const std::string terms = terms_of(sale);
            const ReferenceForms forms = reference_forms(reference);
            by_value_.try_emplace(terms + forms.value, reference);
            for (const std::string& damaged : forms.damaged) {
                by_damaged_.try_emplace(terms + damaged, reference);
            }
        }
    }

    // This and the next return the booked reference, or an empty text.
    [[nodiscard]] std::string find_damaged(const TradeRow& trade, const std::string& cell) const {
        const std::string terms = terms_of(trade);
        const ReferenceForms forms = reference_forms(cell);
        std::string found;
        const auto look = [&](const ByForm& sales, const std::string& form) {
            if (const auto sale = sales.find(terms + form); sale != sales.end()) {
                const auto row = date_in_file_.find(sale->second);
                found =
                    row == date_in_file_.end() || row->second == trade.date ? sale->second : found;
            }
        };
        for (const std::string& damaged : forms.damaged) {
            look(by_value_, damaged);
        }
        look(by_damaged_, forms.value);
        look(by_value_, forms.value);
        return found;
    }

    std::string take_from_other_columns(const TradeRow& trade, const SheetRow& row) {
        for (const std::string& date : {trade.date, trade.unused_date, std::string()}) {
            const auto sales = derived_.find(derived_reference_stem(trade, date));
            if (sales != derived_.end() && !sales->second.empty()) {
                std::string reference = std::move(sales->second.front());
                sales->second.pop_front();
                return reference;
            }
        }
        for (const SheetCell& cell : row.cells) {
            const auto sale = booked_.by_reference.find(ledger_reference(plain_cell(cell.text)));
            if (sale != booked_.by_reference.end() && !date_in_file_.contains(sale->first) &&
                terms_of(sale->second) == terms_of(trade)) {
                return sale->first;
            }
        }
        return {};
    }

  private:
    using ByForm = std::map<std::string, std::string>;

    const BookedSales& booked_;
    std::map<std::string, std::string> date_in_file_;         // by reference
    std::map<std::string, std::deque<std::string>> derived_;  // by stem, unless the file has them
    ByForm by_value_;
    ByForm by_damaged_;
};

}  // namespace

void recognise_booked(const BookedSales& booked, const SheetTable& table,
                      std::vector<TradeRow>& trades) {
    for (std::size_t i = 0; i < trades.size() && !booked.by_reference.empty(); ++i) {
        TradeRow& trade = trades[i];
        const auto recognise = [&](const std::string& reference) {
            const auto sale = booked.by_reference.find(reference);
            if (sale != booked.by_reference.end() && sale->second.asset == trade.asset) {
                trade.reference = reference;
                trade.mark(TradeStatus::kAlreadyDone);
            }
        };
        if (trade.is_unchecked()) {
            recognise(trade.reference);
        }
        for (const std::string& text :
             escaped_spellings(table.cell(table.rows[i], "reference").text)) {
            if (trade.is_unchecked()) {
                recognise(ledger_reference(plain_cell(text)));
            }
        }
    }
}

void adopt_earlier_references(const Session& session, const std::vector<TradeRow>& earlier,
                              std::vector<TradeRow>& trades) {
    for (std::size_t i = 0; i < trades.size(); ++i) {
        if (earlier[i].status != TradeStatus::kAlreadyDone) {
            continue;
        }
        if (trades[i].status == TradeStatus::kInvalid) {
            const std::string booking =
                session.say("; an earlier import booked this row under the reference {0}",
                            "；此前的导入已将本行入账，业务编号为 {0}", earlier[i].reference);
            trades[i].reason += trades[i].reason.ends_with(booking) ? "" : booking;
        } else {
            trades[i].reference = earlier[i].reference;
            trades[i].mark(TradeStatus::kAlreadyDone, earlier[i].reason);
        }
    }
}

void hold_repeats(const Session& session, const BookedSales& booked, const SheetTable& table,
                  std::vector<TradeRow>& trades) {
    if (booked.by_reference.empty()) {
        return;
    }
    RepeatFinder finder(booked, trades);
    for (std::size_t i = 0; i < trades.size(); ++i) {
        TradeRow& trade = trades[i];
        if (!trade.is_unchecked()) {
            continue;
        }
        const std::string cell = plain_cell(table.cell(table.rows[i], "reference").text);
        const std::string damaged = cell.empty() ? "" : finder.find_damaged(trade, cell);
        const std::string reference =
            damaged.empty() ? finder.take_from_other_columns(trade, table.rows[i]) : damaged;
        if (reference.empty()) {
            continue;
        }
        const std::string cause =
            damaged.empty()
                ? session.say("that import had other reference or date columns, or other rows",
                              "当时导入所用的编号列、日期列或各行与本次不同")
                : session.say(
                      "a spreadsheet or retyping may have turned one of {0} and {1} into the other",
                      "{0} 与 {1} 可能是被表格软件或重新录入改动过的同一编号", reference, cell);
        trade.hold(
            TradeDoubt::kRepeat,
            session.say("the same sale was booked on {0} under the reference {1}, and {2}; "
                        "restore the reference, or give --allow repeat if this is a new sale",
                        "相同的交易已于 {0} 入账，业务编号为 {1}，{2}；"
                        "请恢复原编号，如确为另一笔交易，请加 --allow repeat",
                        time_text(booked.by_reference.at(reference).time, session.zone), reference,
                        cause));
    }
}

void compare_with_booked(const Session& session, const BookedSales& booked,
                         std::vector<TradeRow>& trades) {
    for (TradeRow& trade : trades) {
        const auto found = booked.by_reference.find(trade.reference);
        if (trade.status != TradeStatus::kAlreadyDone || found == booked.by_reference.end()) {
            continue;
        }
        const BookedSale& sale = found->second;
        if (terms_of(sale) == terms_of(trade)) {
            trade.id = sale.id;
            trade.transaction = sale.transaction;
            trade.reason =
                session.say("booked on {0}", "入账时间 {0}", time_text(sale.time, session.zone));
            continue;
        }
        trade.mark(TradeStatus::kRefused,
                   session.say("this reference already booked a different sale: {0} → {1}, {2}",
                               "该编号已用于另一笔交易：{0} → {1}, {2}", sale.seller, sale.buyer,
                               session.directory().money(sale.price.amount.to_string(),
                                                         sale.price.currency)),
                   text(Code::kReferenceUsed));
    }
}

}  // namespace sanquan::imports
