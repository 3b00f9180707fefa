// The report `descendants`. Every member may read derivations; the journal decides which trades it sees.
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/state_keys.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::uint64_t kTradesShown = 1'000;

struct Descendant {
    std::string asset;
    std::uint64_t depth = 0;
    std::string made_from = {};
};

// The asset itself, then its products, nearest first. A product that two paths lead to appears once.
Result<std::vector<Descendant>> family_of(const Source& source, const std::string& asset) {
    std::map<std::string, std::vector<std::string>> products;
    SANQUAN_TRY(source.each<wire::DerivationRecord>(
        "derivation/", [&](const std::string& code, const auto& derivation) {
            for (const auto& input : derivation.inputs()) {
                products[input.asset()].push_back(code);
            }
        }));
    std::vector<Descendant> family{{asset}};
    std::set<std::string> seen;
    for (std::size_t i = 0; i < family.size(); ++i) {
        for (const std::string& product : products[family[i].asset]) {
            if (seen.insert(product).second) {
                family.push_back({product, family[i].depth + 1, family[i].asset});
            }
        }
    }
    return family;
}

std::vector<Cell> product_row(const ReadView& state, const Descendant& product) {
    const auto made =
        contracts::load_existing<wire::DerivationRecord>(state, keys::derivation(product.asset));
    const auto entry =
        contracts::load_existing<wire::DatasetRecord>(state, keys::dataset(product.asset));
    return {product.asset,    text_cell(entry.dataset().title()),
            product.depth,    product.made_from,
            made.operator_(), TimeMs{made.time_ms()}};
}

// Adds up all that the asset's owners were paid, and keeps the newest trades.
struct Earnings {
    const wire::AssetRecord& asset;
    std::uint64_t rows_max = 0;
    std::uint64_t trades = 0;
    std::map<journal::Place, std::vector<Cell>> newest = {};
    std::map<std::pair<std::string, std::string>, Turnover> received = {};  // by owner and currency

    void add(const journal::Row& row) {
        Turnover paid;
        for (const auto& movement : row.movements) {
            if (!movement.is_debit && contracts::share_of(asset, movement.party) > 0) {
                paid.add(movement.amount);
                received[{movement.party, row.currency}].add(movement.amount);
            }
        }
        const auto if_known = [&](const std::string& party) {
            return row.is_partial && party.empty() ? Cell::hidden() : Cell(party);
        };
        ++trades;
        newest[row.place] = {
            id_of(row.place),
            row.time,
            Cell(std::string(word_of(row.kind)), std::string(chinese_of(row.kind))),
            row.asset,
            if_known(row.seller),
            if_known(row.buyer),
            row.currency,
            row.is_partial ? Cell::hidden() : Cell(row.amount.value_or(Amount())),
            row.hides_split && paid.count == 0 ? Cell::hidden() : Cell(paid.value.to_string())};
        if (newest.size() > rows_max) {
            newest.erase(newest.begin());
        }
    }
};

Tables descendant_tables(const std::string& asset, const Table& products,
                         const Earnings& earnings) {
    Table totals{"totals",
                 "总览",
                 {{"asset", "资产"},
                  {"products", "衍生产品", kNumber},
                  {"trades", "成交笔数", kNumber},
                  {"shown", "列出笔数", kNumber}}};
    totals.rows.push_back({asset, products.rows.size(), earnings.trades, earnings.newest.size()});
    Table trades{"trades",
                 "成交记录",
                 {{"id", "流水号"},
                  {"time", "时间", kTime},
                  {"kind", "类别"},
                  {"asset", "资产"},
                  {"seller", "卖方", kParty},
                  {"buyer", "买方", kParty},
                  {"currency", "币种"},
                  {"amount", "金额", kMoney},
                  {"received", "所有权人所得", kMoney}}};
    for (const auto& trade : earnings.newest) {
        trades.rows.push_back(trade.second);
    }
    Table received{"received",
                   "所有权人收益",
                   {{"party", "所有权人", kParty},
                    {"currency", "币种"},
                    {"payments", "笔数", kNumber},
                    {"amount", "金额", kMoney}}};
    for (const auto& [account, paid] : earnings.received) {
        received.rows.push_back(
            {account.first, account.second, paid.count, paid.value.to_string()});
    }
    return {totals, products, trades, received};
}

}  // namespace

Result<Tables> descendants(const Source& source, const Options& options) {
    using enum journal::Kind;
    if (options.asset.empty()) {
        return fail(Code::kBadRequest,
                    "this report needs an asset: sanquan report descendants --asset CODE");
    }
    const auto asset = contracts::load<wire::AssetRecord>(source.state, keys::asset(options.asset));
    if (!asset) {
        return fail(Code::kNotFound, "asset " + options.asset + " at height " +
                                         std::to_string(source.context.height.value));
    }
    SANQUAN_TRY_ASSIGN(const auto family, family_of(source, options.asset));
    Table products{"products",
                   "衍生产品",
                   {{"asset", "资产"},
                    {"title", "名称"},
                    {"depth", "层级", kNumber},
                    {"made_from", "来源"},
                    {"maker", "加工方", kParty},
                    {"time", "时间", kTime}}};
    Earnings earnings{*asset, options.top.value_or(kTradesShown)};
    for (const Descendant& one : family) {
        if (one.depth > 0) {
            products.rows.push_back(product_row(source.state, one));
        }
        SANQUAN_TRY(source.each_row({.kinds = {kSale, kSettlement, kPaidUse}, .asset = one.asset},
                                    [&](const journal::Row& row) { earnings.add(row); }));
    }
    Tables tables = descendant_tables(options.asset, products, earnings);
    if (!source.reader.sees_everything) {
        tables.push_back(scope_note());
    }
    return tables;
}

}  // namespace sanquan::reports
