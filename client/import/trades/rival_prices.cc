#include "client/import/trades/rival_prices.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/import/sheets/column_report.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/trade_table.h"

namespace sanquan::imports {
namespace {

constexpr std::string_view kRivalMoneyWords =
    "实付|实收|应付|应收|价格|价款|金额|总额|合计|总计|小计|货款|价|额|price|amount|amt|total|"
    "subtotal|sum|"
    "paid|payable|consideration|proceeds";
constexpr std::string_view kRivalPaidWords =
    "实付|实收|实际|最终|折后|优惠后|结算|支付|付款|paid|actual|final|net|settlement|payment";
constexpr std::string_view kRivalDealWords =
    "成交|交易|合同|订单|转让|销售|deal|trade|sale|sales|contract|order|transaction|purchase";
constexpr std::string_view kRivalTotalWords = "总|合计|total|sum|grand|gross";
// Money that is plainly not the price of the sale, and columns that hold no money.
constexpr std::string_view kNotThePrice =
    "单价|均价|挂牌|起拍|评估|底价|原价|报价|参考|预算|保证金|押金|定金|佣金|费|税额|税金|优惠|"
    "折扣|减免|"
    "退|余额|累计|分成|溢价|份额|率|数量|是否|日期|时间|状态|方式|账|号|评价|unit|each|per|list|"
    "asking|reserve|"
    "deposit|commission|fee|fees|tax|vat|discount|refund|refunded|balance|cumulative|rate|quantity|"
    "qty|count|date|time|at|on|by|status|method|id";

std::string rival_heading(const SheetTable& table, std::size_t column) {
    const std::string text = simplified_cell(table.header.cells[column].text);
    return text.substr(0, text.find('('));
}

// How surely the heading names what the buyer paid.
int price_likeness(const std::string& heading) {
    return (mentions(heading, kRivalPaidWords) ? 4 : 0) +
           (mentions(heading, kRivalDealWords) ? 2 : 0) +
           (mentions(heading, kRivalTotalWords) ? 1 : 0);
}

// A vague price such as 金额 has any amount for a rival, and 成交价 only one that also claims to be the sale's.
bool could_be_price(const std::string& heading, const std::string& chosen) {
    const std::string subject =
        without_words(heading, "优惠后|折扣后|after discount|incl tax|with tax");
    return mentions(heading, kRivalMoneyWords) && !mentions(subject, kNotThePrice) &&
           (price_likeness(heading) > 0 || price_likeness(chosen) < 2);
}

// The first sale in which the two columns differ, or null.
const SheetRow* first_difference(const SheetTable& table, const TradeRules& rules,
                                 std::size_t price, std::size_t rival) {
    const PriceColumn prices(table, rules.prices, {});
    const double scale = prices.scale_of(rival) / prices.scale_of(price);
    const SheetRow* found = nullptr;
    for (const SheetRow& row : table.rows) {
        const auto one = prices.figure(row, price);
        const auto other = prices.figure(row, rival);
        if (!one || !other) {
            continue;
        }
        const bool is_same =
            scale > 1 ? is_same_figure(*one / scale, *other) : is_same_figure(*one, *other * scale);
        if (found == nullptr && !is_same && rules.filter.keeps(row) && !is_decoration(table, row)) {
            found = &row;
        }
        if (found != nullptr && !is_one_of(plain_cell_at(row, rival), "0|1")) {
            return found;
        }
    }
    // Under "paid", 0 and 1 mean no and yes.
    return rival_heading(table, rival) == "paid" ? nullptr : found;
}

}  // namespace

Status check_rival_prices(const SheetTable& table, const TradeRules& rules,
                          const Language& language) {
    if (table.choices.contains("price")) {
        return {};
    }
    const std::size_t price = table.columns.at("price");
    const auto likeness = [&](std::size_t column) {
        return price_likeness(rival_heading(table, column));
    };
    std::vector<std::size_t> rivals = other_columns(table);
    std::erase_if(rivals, [&](std::size_t column) {
        return !could_be_price(rival_heading(table, column), rival_heading(table, price));
    });
    std::ranges::stable_sort(rivals, std::greater(), likeness);
    for (const std::size_t rival : rivals) {
        if (const SheetRow* row = first_difference(table, rules, price, rival)) {
            const std::size_t best = likeness(rival) > likeness(price) ? rival : price;
            return fail(
                Code::kBadRequest,
                language.say("several columns could be the price: row {0} has {1} {2} and {3} {4}\n"
                             "Name the one to book. If it is {5}, add: {6}",
                             "有多列可能是成交价：第 {0} 行的{1}为 {2}，{3}为 {4}\n"
                             "请指定按哪一列入账。如为{5}，请加上：{6}",
                             row->number, column_name(table, price), plain_cell_at(*row, price),
                             column_name(table, rival), plain_cell_at(*row, rival),
                             column_name(table, best), columns_option(table, {{"price", best}})));
        }
    }
    return {};
}

}  // namespace sanquan::imports
