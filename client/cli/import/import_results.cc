#include "client/cli/import/import_results.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <map>
#include <utility>

#include "client/import/sheets/column_report.h"
#include "client/import/trades/earlier_results.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPreviewRows = 5;
constexpr std::size_t kRejectedRowsShown = 20;
constexpr std::size_t kWarnedRowsShown = 10;

const char* status_word(imports::TradeStatus status, bool chinese) {
    const imports::ResultWord& word =
        imports::kTradeStatusWords.at(static_cast<std::size_t>(status));
    return chinese ? word.second : word.first;
}

struct StatusTotal {
    std::size_t rows = 0;
    std::map<std::string, Result<Amount>> value;  // by currency

    void add(const imports::TradeRow& trade) {
        ++rows;
        if (!trade.reference.empty()) {
            if (Result<Amount>& sum = value[trade.price.currency]; sum) {
                sum = sum->plus(trade.price.amount);
            }
        }
    }

    [[nodiscard]] std::string text(const Context& context) const {
        std::string sums;
        for (const auto& [currency, sum] : value) {
            sums.append(sums.empty() ? "" : " + ")
                .append(sum ? context.directory().money(sum->to_string(), currency)
                            : currency + " ?");
        }
        return sums;
    }
};

StatusTotal total_to_send(const std::vector<imports::TradeRow>& trades) {
    StatusTotal total;
    for (const imports::TradeRow& trade : trades) {
        if (trade.is_to_send()) {
            total.add(trade);
        }
    }
    return total;
}

std::string warned_rows(const Context& context, const std::vector<std::size_t>& rows) {
    std::string numbers;
    for (std::size_t i = 0; i < std::min(rows.size(), kWarnedRowsShown); ++i) {
        numbers.append(i == 0 ? "" : context.say(", ", "、")).append(std::to_string(rows[i]));
    }
    if (rows.size() > kWarnedRowsShown) {
        return context.say(" ({1} rows: {0}, …)", "（第 {0} 等 {1} 行）", numbers, rows.size());
    }
    return rows.empty()
               ? ""
               : context.say(" (row{1} {0})", "（第 {0} 行）", numbers, rows.size() > 1 ? "s" : "");
}

}  // namespace

std::string trades_preview(const Context& context, const imports::SheetTable& sheet,
                           const std::vector<imports::TradeRow>& trades) {
    std::string shown;
    for (const std::string& line : imports::column_lines(imports::report_columns(sheet), context)) {
        shown.append(visible(line)).append("\n");
    }
    Directory& names = context.directory();
    std::vector<std::vector<std::string>> rows = {
        {context.say("row", "行"), context.say("asset", "资产"), context.say("seller", "卖方"),
         context.say("buyer", "买方"), context.say("price", "成交价"),
         context.say("date", "日期")}};
    for (const imports::TradeRow& trade : trades) {
        if (trade.is_sale() && rows.size() <= kPreviewRows) {
            rows.push_back({std::to_string(trade.number), names.asset(trade.asset),
                            names.organisation(trade.seller), names.organisation(trade.buyer),
                            names.money(trade.price.amount.to_string(), trade.price.currency),
                            trade.date});
        }
    }
    if (!sheet.columns.contains("date")) {
        std::for_each(rows.begin(), rows.end(), [](auto& row) { row.pop_back(); });
    }
    return shown + context.say("The first rows, as understood:\n", "前几行的识别结果：\n") +
           table(context, rows) + '\n';
}

std::string trades_review(const Context& context,
                          const std::vector<imports::TradeWarning>& warnings,
                          const std::vector<imports::TradeRow>& trades) {
    std::string shown;
    for (const imports::TradeWarning& warning : warnings) {
        shown += context.say("{0}{1}: {2}\n", "{0}{1}：{2}\n",
                             paint(context, 'y', context.say("Warning", "注意")),
                             warned_rows(context, warning.rows), visible(warning.message));
    }
    if (const StatusTotal total = total_to_send(trades); total.rows > 0) {
        shown += context.say("Total of the rows that passed ({0}): {1}\n",
                             "通过检查的 {0} 行合计：{1}\n", total.rows, total.text(context));
    }
    return shown + (shown.empty() ? "" : "\n");
}

boost::json::object review_json(const std::vector<imports::TradeWarning>& warnings,
                                const std::vector<imports::TradeRow>& trades) {
    boost::json::array list;
    for (const auto& [kind, message, rows] : warnings) {
        list.push_back(boost::json::object{{"kind", kind},
                                           {"message", message},
                                           {"rows", boost::json::array(rows.begin(), rows.end())}});
    }
    boost::json::object totals;
    for (const auto& [currency, sum] : total_to_send(trades).value) {
        totals[currency] = sum ? boost::json::value(sum->to_string()) : boost::json::value();
    }
    return {{"warnings", std::move(list)}, {"totals", std::move(totals)}};
}

std::string rejected_rows(const Context& context, const std::vector<imports::TradeRow>& trades,
                          const std::function<bool(const imports::TradeRow&)>& is_chosen) {
    std::string shown;
    std::size_t count = 0;
    for (const imports::TradeRow& trade : trades) {
        if (is_chosen(trade) && ++count <= kRejectedRowsShown) {
            shown += context.say("row {0} {1}: {2}\n", "第 {0} 行{1}：{2}\n", trade.number,
                                 paint(context, 'r', status_word(trade.status, context.chinese)),
                                 message_text(context, trade.reason));
        }
    }
    if (count > kRejectedRowsShown) {
        shown += context.say("… and {0} more; the result file lists all\n",
                             "……另有 {0} 行，详见结果文件\n", count - kRejectedRowsShown);
    }
    return shown;
}

std::string trades_summary(const Context& context, const std::vector<imports::TradeRow>& trades) {
    if (trades.empty()) {
        return context.say("The file has no rows below its header.\n", "表头之下没有数据行。\n");
    }
    std::map<imports::TradeStatus, StatusTotal> totals;
    for (const imports::TradeRow& trade : trades) {
        totals[trade.status].add(trade);
    }
    std::vector<std::vector<std::string>> rows = {
        {context.say("status", "状态"), context.say("rows", "行数"), context.say("value", "金额")}};
    for (const auto& [status, total] : totals) {
        rows.push_back({status_word(status, context.chinese), std::to_string(total.rows),
                        total.text(context)});
    }
    const std::string rejected = rejected_rows(context, trades, &imports::TradeRow::is_rejected);
    return rejected + (rejected.empty() ? "" : "\n") + table(context, rows);
}

void add_trades_json(boost::json::object& answer, const std::vector<imports::TradeRow>& trades) {
    boost::json::object counts;
    for (const imports::ResultWord& word : imports::kTradeStatusWords) {
        counts[word.first] = 0;
    }
    boost::json::array rows;
    for (const imports::TradeRow& trade : trades) {
        const char* status = status_word(trade.status, /*chinese=*/false);
        ++counts[status].as_int64();
        boost::json::object row{{"row", trade.number}, {"status", status}};
        const auto add = [&](const char* name, const std::string& value) {
            if (!value.empty()) {
                row[name] = value;
            }
        };
        if (!trade.reference.empty()) {
            add("asset", trade.asset);
            add("seller", trade.seller);
            add("buyer", trade.buyer);
            add("currency", trade.price.currency);
            add("amount", trade.price.amount.to_string());
            add("date", trade.date);
            add("reference", trade.reference);
        }
        add("code", trade.code);
        add("allow", imports::doubt_word(trade.doubt));
        add("reason", trade.reason);
        add("id", trade.id);
        add("transaction", trade.transaction);
        rows.push_back(std::move(row));
    }
    answer["counts"] = std::move(counts);
    answer["rows"] = std::move(rows);
}

std::string trades_result_csv(const Context& context, const imports::SheetTable& sheet,
                              const std::vector<imports::TradeRow>& trades) {
    std::string csv(kCsvByteOrderMark);
    const std::size_t width = sheet.header.cells.size();
    const auto add = [&](const imports::SheetRow& row, const std::vector<std::string>& results) {
        std::vector<std::string> cells(width);
        cells.insert(cells.end(), results.begin(), results.end());
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            if (i < width) {
                cells[i] = row.cells[i].text;
            } else {
                cells.push_back(row.cells[i].text);
            }
        }
        // A row with too many cells keeps them, so that it stays invalid until it is corrected.
        if (row.separators > sheet.header.separators) {
            cells.emplace_back();
        }
        csv += csv_row(cells);
    };
    for (const imports::SheetRow& title : sheet.titles) {  // they may state the unit of the prices
        if (!title.cells.front().text.starts_with("sep=")) {
            add(title, {});
        }
    }
    std::vector<std::string> headings;
    headings.reserve(imports::kResultHeadings.size());
    for (const auto& [english, chinese] : imports::kResultHeadings) {
        headings.emplace_back(context.say(english, chinese));
    }
    add(sheet.header, headings);
    for (std::size_t i = 0; i < trades.size(); ++i) {
        const imports::TradeRow& trade = trades[i];
        add(sheet.rows[i],
            {status_word(trade.status, context.chinese), translated(context, trade.reason),
             trade.code, trade.id, trade.transaction, trade.reference});
    }
    return csv;
}

}  // namespace sanquan::cli
