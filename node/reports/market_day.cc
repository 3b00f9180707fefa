// The report `market-day`. Currencies are never added together.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "node/reports/price_cells.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

using journal::Kind;
using Traders = std::map<std::string, Turnover>;

constexpr std::uint64_t kTopTraders = 10;

// The trades in one currency.
struct Market {
    std::map<Kind, std::uint64_t> kinds;
    std::map<std::string, std::vector<Amount>> prices_by_sector;
    Traders sellers;
    Traders buyers;

    void add(const journal::Row& row) {
        const Amount price = row.amount.value_or(Amount());
        ++kinds[row.kind];
        prices_by_sector[row.sector].push_back(price);
        sellers[row.seller].add(price);
        buyers[row.buyer].add(price);
    }
};

void rank_traders(Table& table, const std::string& currency, const Traders& traders,
                  std::uint64_t top) {
    std::vector<const Traders::value_type*> ranking;
    ranking.reserve(traders.size());
    for (const auto& trader : traders) {
        ranking.push_back(&trader);
    }
    std::sort(ranking.begin(), ranking.end(), [](const auto* a, const auto* b) {
        return std::tie(b->second.value, a->first) < std::tie(a->second.value, b->first);
    });
    for (std::uint64_t i = 0; i < top && i < ranking.size(); ++i) {
        const auto& [party, turnover] = *ranking[i];
        table.rows.push_back({currency, i + 1, party, turnover.count, turnover.value.to_string()});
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
        table.rows.push_back(
            {about.text, count, Cell(std::string(about.english), std::string(about.chinese))});
    }
    return table;
}

}  // namespace

Result<Tables> market_day(const Source& source, const Options& options) {
    std::map<std::string, Market> markets;
    std::map<Code, std::uint64_t> refusals;
    const journal::Filter filter{
        .kinds = {Kind::kSale, Kind::kSettlement, Kind::kPaidUse, Kind::kRefusal},
        .sector = options.sector};
    SANQUAN_TRY(source.each_row(filter, [&](const journal::Row& row) {
        if (row.kind == Kind::kRefusal) {
            ++refusals[row.code];
        } else if (!row.is_partial) {
            markets[row.currency].add(row);
        }
    }));

    Table totals = with_price_columns({"totals",
                                       "成交总览",
                                       {{"currency", "币种"},
                                        {"trades", "成交笔数", kNumber},
                                        {"sales", "所有权转让", kNumber},
                                        {"settlements", "订单结算", kNumber},
                                        {"paid_uses", "付费使用", kNumber}}});
    Table sectors = with_price_columns({"sectors",
                                        "分行业成交",
                                        {{"sector", "行业"},
                                         {"name", "名称"},
                                         {"currency", "币种"},
                                         {"trades", "成交笔数", kNumber}}});
    Table sellers{"sellers",
                  "卖方排名",
                  {{"currency", "币种"},
                   {"rank", "名次", kNumber},
                   {"party", "机构", kParty},
                   {"trades", "成交笔数", kNumber},
                   {"value", "成交额", kMoney}}};
    Table buyers{"buyers", "买方排名", sellers.columns};
    for (auto& [currency, market] : markets) {
        std::vector<Amount> all;
        for (auto& [sector, prices] : market.prices_by_sector) {
            sectors.rows.push_back(with_prices(
                {sector, sector_name(source.state, sector), currency, prices.size()}, prices));
            all.insert(all.end(), prices.begin(), prices.end());
        }
        totals.rows.push_back(
            with_prices({currency, all.size(), market.kinds[Kind::kSale],
                         market.kinds[Kind::kSettlement], market.kinds[Kind::kPaidUse]},
                        all));
        rank_traders(sellers, currency, market.sellers, options.top.value_or(kTopTraders));
        rank_traders(buyers, currency, market.buyers, options.top.value_or(kTopTraders));
    }
    Tables tables{totals, sectors, sellers, buyers, refusals_table(refusals)};
    if (!source.reader.sees_everything) {
        tables.push_back(scope_note());
    }
    return tables;
}

}  // namespace sanquan::reports
