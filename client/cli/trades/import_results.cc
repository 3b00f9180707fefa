#include "client/cli/trades/import_results.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <map>
#include <utility>

#include "client/cli/shell/directory.h"
#include "client/cli/shell/record_json.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPreviewRows = 5;
constexpr std::size_t kRejectedRowsShown = 20;

using ResultWord = std::pair<const char*, const char*>;

// In the order of TradeStatus.
constexpr std::array<ResultWord, 10> kTradeStatusWords = {{{"done", "已入账"},
                                                           {"already_done", "此前已入账"},
                                                           {"ready", "检查通过"},
                                                           {"depends", "待发送时判定"},
                                                           {"skipped", "已跳过"},
                                                           {"invalid", "填写有误"},
                                                           {"refused", "被拒绝"},
                                                           {"held", "暂缓发送"},
                                                           {"not_sent", "未发送"},
                                                           {"unknown", "结果未知"}}};
constexpr std::array<ResultWord, 6> kResultHeadings = {{{"status", "状态"},
                                                        {"reason", "原因"},
                                                        {"code", "结果代码"},
                                                        {"id", "入账编号"},
                                                        {"transaction", "提交编号"},
                                                        {"ledger_reference", "账本业务编号"}}};

const char* status_word(TradeStatus status, bool chinese) {
    const ResultWord& word = kTradeStatusWords.at(static_cast<std::size_t>(status));
    return chinese ? word.second : word.first;
}

struct StatusTotal {
    std::size_t rows = 0;
    std::map<std::string, Result<Amount>> value;  // by currency

    void add(const TradeRow& trade) {
        ++rows;
        if (!trade.reference.empty()) {
            if (Result<Amount>& sum = value[trade.price.currency]; sum) {
                sum = sum->plus(trade.price.amount);
            }
        }
    }
};

// The number of columns before the results of an earlier run, if there are any.
std::size_t own_columns(const SheetRow& header) {
    const auto is_heading = [](const ResultWord& word, const SheetCell& cell) {
        return cell.text == word.first || cell.text == word.second;
    };
    const bool has_results = header.cells.size() > kResultHeadings.size() &&
                             std::equal(kResultHeadings.rbegin(), kResultHeadings.rend(),
                                        header.cells.rbegin(), is_heading);
    return header.cells.size() - (has_results ? kResultHeadings.size() : 0);
}

}  // namespace

std::string trades_preview(const Context& context, const SheetTable& sheet,
                           const std::vector<TradeRow>& trades) {
    std::string shown = context.say("Columns:", "列的对应关系：");
    for (const auto& [field, column] : sheet.columns) {
        shown += fmt::format(" {}={}", field, visible(plain_cell(sheet.header.cells[column].text)));
    }
    Directory& names = context.directory();
    std::vector<std::vector<std::string>> rows = {
        {context.say("row", "行"), context.say("asset", "资产"), context.say("seller", "卖方"),
         context.say("buyer", "买方"), context.say("price", "成交价"),
         context.say("date", "日期")}};
    for (const TradeRow& trade : trades) {
        if (!trade.reference.empty() && rows.size() <= kPreviewRows) {
            rows.push_back({std::to_string(trade.number), names.asset(trade.asset),
                            names.organisation(trade.seller), names.organisation(trade.buyer),
                            names.money(trade.price.amount.to_string(), trade.price.currency),
                            trade.date});
        }
    }
    if (!sheet.columns.contains("date")) {
        std::for_each(rows.begin(), rows.end(), [](auto& row) { row.pop_back(); });
    }
    return shown + context.say("\nThe first rows, as understood:\n", "\n前几行的识别结果：\n") +
           table(context, rows) + '\n';
}

std::string trades_summary(const Context& context, const std::vector<TradeRow>& trades) {
    if (trades.empty()) {
        return context.say("The file has no rows below its header.\n", "表头之下没有数据行。\n");
    }
    std::string shown;
    std::size_t rejected = 0;
    std::map<TradeStatus, StatusTotal> totals;
    for (const TradeRow& trade : trades) {
        totals[trade.status].add(trade);
        if (trade.is_rejected() && ++rejected <= kRejectedRowsShown) {
            shown += context.say("row {0} {1}: {2}\n", "第 {0} 行{1}：{2}\n", trade.number,
                                 paint(context, 'r', status_word(trade.status, context.chinese)),
                                 visible(trade.reason));
        }
    }
    if (rejected > kRejectedRowsShown) {
        shown += context.say("… the result file lists the others\n", "……其余各行见结果文件\n");
    }
    std::vector<std::vector<std::string>> rows = {
        {context.say("status", "状态"), context.say("rows", "行数"), context.say("value", "金额")}};
    for (const auto& [status, total] : totals) {
        std::string value;
        for (const auto& [currency, sum] : total.value) {
            value.append(value.empty() ? "" : " + ")
                .append(sum ? context.directory().money(sum->to_string(), currency)
                            : currency + " ?");
        }
        rows.push_back({status_word(status, context.chinese), std::to_string(total.rows), value});
    }
    return shown + (rejected > 0 ? "\n" : "") + table(context, rows);
}

boost::json::object trades_json(const std::vector<TradeRow>& trades) {
    boost::json::object counts;
    for (const ResultWord& word : kTradeStatusWords) {
        counts[word.first] = 0;
    }
    boost::json::array rows;
    for (const TradeRow& trade : trades) {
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
        add("reason", trade.reason);
        add("id", trade.id);
        add("transaction", trade.transaction);
        rows.push_back(std::move(row));
    }
    return {{"counts", std::move(counts)}, {"rows", std::move(rows)}};
}

std::string trades_result_csv(const Context& context, const SheetTable& sheet,
                              const std::vector<TradeRow>& trades) {
    std::string csv(kCsvByteOrderMark);
    const std::size_t width = own_columns(sheet.header);
    const auto add = [&](const SheetRow& row, const std::vector<std::string>& results) {
        std::vector<std::string> cells(width);
        cells.insert(cells.end(), results.begin(), results.end());
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            if (i < width) {
                cells[i] = row.cells[i].text;
            } else if (i >= sheet.header.cells.size()) {
                cells.push_back(row.cells[i].text);
            }
        }
        // A row with too many cells keeps them, so that it stays invalid until it is corrected.
        if (row.separators > sheet.header.separators) {
            cells.emplace_back();
        }
        csv += csv_row(cells);
    };
    for (const SheetRow& title : sheet.titles) {  // they may state the unit of the prices
        if (!title.cells.front().text.starts_with("sep=")) {
            add(title, {});
        }
    }
    std::vector<std::string> headings;
    headings.reserve(kResultHeadings.size());
    for (const auto& [english, chinese] : kResultHeadings) {
        headings.emplace_back(context.say(english, chinese));
    }
    add(sheet.header, headings);
    for (std::size_t i = 0; i < trades.size(); ++i) {
        const TradeRow& trade = trades[i];
        add(sheet.rows[i], {status_word(trade.status, context.chinese), trade.reason, trade.code,
                            trade.id, trade.transaction, trade.reference});
    }
    return csv;
}

}  // namespace sanquan::cli
