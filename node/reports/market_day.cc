// The report `market-day`. Currencies are never added together.
#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "node/reports/deals/deals.h"
#include "node/reports/price_cells.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

// Programs compare a report's values, so a code that was reworded since keeps its released sentence here.
Cell reason_cell(const CodeInfo& about) {
    if (about.text == info(Code::kReviewExpired).text) {
        return {"A required review has expired; have it renewed.",
                "规则要求的审查已过期，请重新审查。"};
    }
    return {std::string(about.english), std::string(about.chinese)};
}

using journal::Kind;
using TradesByName = std::map<std::string, Trades>;

constexpr std::uint64_t kTopTraders = 10;

// The trades in one currency.
struct Market {
    std::map<Kind, std::uint64_t> kinds;
    Trades all;
    TradesByName sectors;
    TradesByName sellers;
    TradesByName buyers;

    void add(const deals::Deal& deal, const deals::Step& step, deals::Sum price) {
        ++kinds[step.kind];
        for (Trades* trades :
             {&all, &sectors[deal.sector], &sellers[deal.seller], &buyers[deal.buyer]}) {
            trades->add(step.is_trade, price, step.sums);
        }
    }
};

// A gross report reads no refunds, so its net is its value.
void rank_traders(Table& table, const std::string& currency, const TradesByName& traders,
                  const Options& options) {
    std::multimap<Total, const TradesByName::value_type*, std::greater<>> ranking;
    for (const auto& trader : traders) {
        ranking.emplace(trader.second.sums.net, &trader);
    }
    std::uint64_t rank = 0;
    for (const auto& entry : ranking) {
        if (++rank > options.top.value_or(kTopTraders)) {
            break;
        }
        const auto& [party, trades] = *entry.second;
        table.rows.push_back(
            with_net({currency, rank, party, trades.prices.size(), trades.sums.gross.to_string()},
                     trades.sums, options));
    }
}

Table refusals_table(const std::map<Code, std::uint64_t>& refusals) {
    std::multimap<std::uint64_t, Code, std::greater<>> ranking;
    for (const auto& [code, count] : refusals) {
        ranking.emplace(count, code);
    }
    Table table{"refusals",
                "拒绝原因",
                {{"code", "代码"}, {"refusals", "次数", kNumber}, {"reason", "原因"}}};
    for (const auto& [count, code] : ranking) {
        const CodeInfo& about = info(code);
        table.rows.push_back({about.text, count, reason_cell(about)});
    }
    return table;
}

}  // namespace

Result<Tables> market_day(const Source& source, const Options& options) {
    std::map<std::string, Market> markets;
    std::map<Code, std::uint64_t> refusals;
    SANQUAN_TRY(source.each_row({.kinds = {Kind::kRefusal}, .sector = options.sector},
                                [&](const journal::Row& row) { ++refusals[row.code]; }));
    SANQUAN_TRY(deals::each_step(
        source,
        {.sector = options.sector,
         .as_released = !options.is_net,
         .detail = deals::Detail::kTurnover},
        [&](const deals::Deal& deal, const deals::Step& step) {
            if (is_turnover(step, options)) {
                markets[step.currency].add(deal, step, price_of_step(source, options, deal, step));
            }
        }));

    Table totals = with_price_columns({"totals",
                                       "成交总览",
                                       {{"currency", "币种"},
                                        {"trades", "成交笔数", kNumber},
                                        {"sales", "所有权转让", kNumber},
                                        {"settlements", "订单结算", kNumber},
                                        {"paid_uses", "付费使用", kNumber}}},
                                      options);
    Table sectors = with_price_columns({"sectors",
                                        "分行业成交",
                                        {{"sector", "行业"},
                                         {"name", "名称"},
                                         {"currency", "币种"},
                                         {"trades", "成交笔数", kNumber}}},
                                       options);
    Table sellers = with_net_columns({"sellers",
                                      "卖方排名",
                                      {{"currency", "币种"},
                                       {"rank", "名次", kNumber},
                                       {"party", "机构", kParty},
                                       {"trades", "成交笔数", kNumber},
                                       {"value", "成交额", kMoney}}},
                                     options);
    Table buyers{"buyers", "买方排名", sellers.columns};
    for (auto& [currency, market] : markets) {
        for (auto& [sector, trades] : market.sectors) {
            sectors.rows.push_back(with_prices(
                {sector, sector_name(source.state, sector), currency, trades.prices.size()}, trades,
                options));
        }
        totals.rows.push_back(
            with_prices({currency, market.all.prices.size(), market.kinds[Kind::kSale],
                         market.kinds[Kind::kSettlement], market.kinds[Kind::kPaidUse]},
                        market.all, options));
        rank_traders(sellers, currency, market.sellers, options);
        rank_traders(buyers, currency, market.buyers, options);
    }
    Tables tables{totals, sectors, sellers, buyers, refusals_table(refusals)};
    if (!source.reader.sees_everything) {
        tables.push_back(scope_note());
    }
    return tables;
}

}  // namespace sanquan::reports
