// The warnings of trade_warnings.h that compare rows with each other.
#include <algorithm>
#include <array>
#include <map>

#include "client/import/trades/damaged_references.h"
#include "client/import/trades/sale_status.h"
#include "client/import/trades/trade_table.h"
#include "client/import/trades/trade_warnings.h"
#include "client/support/directory.h"
#include "client/support/session.h"

namespace sanquan::imports {
namespace {

// A slip of the unit is a factor of at least a hundred.
constexpr std::uint64_t kOutlierFactor = 100;
constexpr std::size_t kPricesForMedianMin = 3;

void warn_of_prices(TradeReview& review) {
    std::map<std::string, std::vector<Amount>> prices;
    for (const TradeRow& trade : review.trades) {
        if (trade.is_sale() && !trade.price.amount.is_zero()) {
            prices[trade.price.currency].push_back(trade.price.amount);
        }
    }
    std::map<std::string, Amount> medians;
    for (auto& [currency, amounts] : prices) {
        if (amounts.size() >= kPricesForMedianMin) {
            std::ranges::sort(amounts);
            medians[currency] = amounts[amounts.size() / 2];
        }
    }
    const auto is_outlier = [&](std::size_t i) {
        const RowPrice& price = review.trades[i].price;
        const auto median = medians.find(price.currency);
        return median != medians.end() && !price.amount.is_zero() &&
               std::max(price.amount, median->second).divided_by(kOutlierFactor) >=
                   std::min(price.amount, median->second);
    };
    review.warn("outlier", is_outlier, [&](std::size_t i) {
        const RowPrice& price = review.trades[i].price;
        Directory& names = review.session.directory();
        return review.session.say(
            "the price {0} is far from the file's median of {1}; check its unit",
            "成交价 {0} 与本文件的中位数 {1} 相差悬殊；请核对单位",
            names.money(price.amount.to_string(), price.currency),
            names.money(medians.at(price.currency).to_string(), price.currency));
    });
    review.warn(
        "zero_price", [&](std::size_t i) { return review.trades[i].price.amount.is_zero(); },
        [&](std::size_t) { return review.session.say("the price is zero", "成交价为零"); });
}

void warn_of_repeated_rows(TradeReview& review) {
    std::map<std::string, std::size_t> first_rows;
    std::vector<std::size_t> first_of(review.trades.size());
    for (std::size_t i = 0; i < review.trades.size(); ++i) {
        if (const TradeRow& trade = review.trades[i]; trade.is_sale()) {
            first_of[i] =
                first_rows.try_emplace(derived_reference_stem(trade, trade.date), i).first->second;
        }
    }
    review.warn(
        "repeated_row", [&](std::size_t i) { return first_of[i] != i; },
        [&](std::size_t i) {
            return review.session.say(
                "row {0} repeats the asset, parties, price and day of row {1}, and counts as "
                "another sale",
                "第 {0} 行的资产、买卖双方、价格和日期与第 {1} 行相同，将视为另一笔交易",
                review.trades[i].number, review.trades[first_of[i]].number);
        });
}

// A total may cover the rows since the last total or all rows, one currency or all, and the chosen rows or all.
class RunningTotals {
  public:
    void add(const std::string& currency, bool is_chosen, double price) {
        for (auto* sums : {&all_, &section_}) {
            for (const std::string& key : std::set<std::string>{currency, ""}) {
                (*sums)[key].first += price;
                (*sums)[key].second += is_chosen ? price : 0;
            }
        }
    }
    void end_section() { section_.clear(); }

    [[nodiscard]] long double sum(const std::string& currency) { return all_[currency].first; }

    [[nodiscard]] bool allows(const std::string& currency, double total) {
        return std::ranges::any_of(
            std::array{all_[currency].first, all_[currency].second, section_[currency].first,
                       section_[currency].second},
            [&](long double sum) { return is_same_figure(static_cast<double>(sum), total); });
    }

  private:
    std::map<std::string, std::pair<long double, long double>> all_;
    std::map<std::string, std::pair<long double, long double>> section_;
};

void warn_of_totals(TradeReview& review) {
    const SheetTable& table = review.table;
    std::vector<bool> is_total;
    is_total.reserve(table.rows.size());
    for (const SheetRow& row : table.rows) {
        is_total.push_back(is_total_row(table, row));
    }
    if (std::ranges::find(is_total, true) == is_total.end()) {
        return;
    }
    const PriceColumn prices(table, review.rules.prices, {});
    const std::size_t column = table.columns.at("price");
    const auto add = [&](RunningTotals& totals, std::size_t i) {
        const SheetRow& row = table.rows[i];
        if (!review.trades[i].asset.empty()) {
            totals.add(upper_cell(table.cell(row, "currency").text),
                       review.trades[i].status != TradeStatus::kSkipped,
                       prices.figure(row, column).value_or(0));
        }
    };
    RunningTotals whole;
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        add(whole, i);
    }
    RunningTotals above;
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        add(above, i);
        const auto total = is_total[i] ? prices.figure(table.rows[i], column) : std::nullopt;
        if (!total) {
            continue;
        }
        const std::string currency = upper_cell(table.cell(table.rows[i], "currency").text);
        if (!above.allows(currency, *total) && !whole.allows(currency, *total)) {
            review.warnings.push_back(
                {"total",
                 review.session.say("the total {0} disagrees with the rows, which add up to "
                                    "{1:.2f}; a row may be missing or misread",
                                    "合计 {0} 与各行之和 {1:.2f} 不符；可能有行缺失或识别有误",
                                    review.cell(i, column), whole.sum(currency)),
                 {table.rows[i].number}});
        }
        above.end_section();
    }
}

void warn_of_references(TradeReview& review) {
    const auto text = [&](std::size_t i) {
        return plain_cell(review.table.cell(review.table.rows[i], "reference").text);
    };
    const auto is_number = [](const std::string& cell) {
        return !cell.empty() && cell.find_first_not_of(kCellDigits) == std::string::npos;
    };
    std::size_t padded_size = 0;
    std::set<std::size_t> intact_sizes;  // one in ten intact numbers ends with a zero too
    for (std::size_t i = 0; i < review.trades.size(); ++i) {
        if (const std::string cell = text(i); is_number(cell) && !looks_damaged(cell)) {
            padded_size = std::max(padded_size, cell.starts_with('0') ? cell.size() : 0);
            intact_sizes.insert(cell.size());
        }
    }
    const auto is_damaged = [&](std::size_t i) {
        const std::string cell = text(i);
        return is_number(cell) ? (cell.size() < padded_size && !cell.starts_with('0')) ||
                                     !intact_sizes.contains(cell.size())
                               : looks_damaged(cell);
    };
    review.warn("damaged_reference", is_damaged, [&](std::size_t i) {
        return review.session.say(
            "the reference {0} may have lost digits or become a date in a spreadsheet; format the "
            "column as text and enter it again",
            "编号 {0} 可能被表格软件丢失了数字或改成了日期；请将此列设为文本格式后重新填写",
            text(i));
    });
}

void warn_of_statuses(TradeReview& review) {
    for (const std::size_t column : other_columns(review.table)) {
        if (review.rules.filter.names_values_of(column)) {
            continue;
        }
        const auto statuses = read_sale_statuses(review.table, column);
        const auto is_passed_over = [&](std::size_t i) {
            return statuses[i] == SaleStatus::kAside;
        };
        review.warn("other_status", is_passed_over, [&](std::size_t i) {
            return review.session.say(
                "{0}={1} is not taken for the status of the sale, which counts as completed; leave "
                "such rows out with --where",
                "“{0}={1}”未被当作交易本身的状态，该行将视为已完成的交易；可用 --where 排除这些行",
                review.heading(column), review.cell(i, column));
        });
        if (!is_sale_status_heading(review.heading(column))) {
            continue;
        }
        review.warn(
            "unknown_status", [&](std::size_t i) { return statuses[i] == SaleStatus::kUnstated; },
            [&](std::size_t i) {
                return review.session.say(
                    "{0}={1} is not understood, and counts as a completed sale; choose rows with "
                    "--where",
                    "无法理解“{0}={1}”，将视为已完成的交易；可用 --where 选择要导入的行",
                    review.heading(column), review.cell(i, column));
            });
    }
    TradeWarning undone{"booked_unfinished", "", {}};
    for (const TradeRow& trade : review.trades) {
        if (trade.status == TradeStatus::kAlreadyDone && !trade.unfinished.empty()) {
            undone.message = review.session.say(
                "the row says {0}, but its sale is booked; only a new sale can undo it",
                "该行写明“{0}”，但其交易已入账；只能通过一笔新的交易转回", trade.unfinished);
            undone.rows.push_back(trade.number);
        }
    }
    if (!undone.rows.empty()) {
        review.warnings.push_back(std::move(undone));
    }
}

}  // namespace

void warn_of_odd_rows(TradeReview& review) {
    const Session& session = review.session;
    warn_of_prices(review);
    warn_of_repeated_rows(review);
    warn_of_totals(review);
    warn_of_references(review);
    warn_of_statuses(review);
    review.warn(
        "hidden_row", [&](std::size_t i) { return review.table.rows[i].is_hidden; },
        [&](std::size_t) {
            return session.say(
                "rows that the workbook hides or filters out are imported too; delete them, or "
                "choose rows with --where",
                "工作簿中隐藏或被筛选掉的行也会导入；请删除这些行，或用 --where 选择要导入的行");
        });
    const auto is_skipped = [](const TradeRow& row) { return row.status == TradeStatus::kSkipped; };
    if (!review.rules.filter.columns().empty() && std::ranges::all_of(review.trades, is_skipped)) {
        review.warnings.push_back({"no_rows",
                                   session.say("no row fits --where; check the value's spelling",
                                               "没有符合 --where 的行；请核对取值的写法"),
                                   {}});
    }
}

void warn_of_lost_bookings(TradeReview& review, const std::set<std::string>& reported) {
    const auto is_lost = [&](std::size_t i) {
        const TradeRow& trade = review.trades[i];
        return reported.contains(trade.reference) && trade.code != text(Code::kReferenceUsed);
    };
    review.warn("not_on_ledger", is_lost, [&](std::size_t) {
        return review.session.say(
            "an earlier result file calls these sales booked, but the ledger lacks them, so they "
            "count as new; the ledger was restored from an older backup, or that run had another "
            "--as or network",
            "此前的结果文件称这些交易已入账，但账本中没有，将视为新交易；"
            "账本可能已从较早的备份恢复，或当时使用了其他 --as 或网络");
    });
}

}  // namespace sanquan::imports
