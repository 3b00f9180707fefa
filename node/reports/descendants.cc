// The report `descendants`. Every member may read derivations; the table of deals decides which trades it sees.
#include <map>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/state_keys.h"
#include "node/reports/deals/deals.h"
#include "node/reports/price_cells.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::uint64_t kTradesShown = 1'000;

std::vector<Cell> product_row(const ReadView& state, const deals::Descendant& product) {
    const auto made =
        contracts::load_existing<wire::DerivationRecord>(state, keys::derivation(product.asset));
    const auto entry =
        contracts::load_existing<wire::DatasetRecord>(state, keys::dataset(product.asset));
    return {product.asset,    text_cell(entry.dataset().title()),
            product.depth,    product.made_from,
            made.operator_(), TimeMs{made.time_ms()}};
}

struct OwnerIncome {
    std::uint64_t payments = 0;
    GrossAndNet sums;
};

// Adds up the owners' parts, and keeps the newest trades.
struct Earnings {
    const wire::AssetRecord& asset;
    const Options& options;
    bool sees_all_owners = false;  // as the only one
    std::uint64_t trades = 0;
    std::map<journal::Place, std::vector<Cell>> newest = {};
    std::map<std::pair<std::string, std::string>, OwnerIncome> received =
        {};  // by owner and currency

    // The released report counts whatever raised a present owner's balance, for whichever source.
    [[nodiscard]] bool counts(const deals::Part& part) const {
        return options.is_net
                   ? part.role == accounting::Entry::kShare && part.source == options.asset
                   : contracts::share_of(asset, part.payee) > 0;
    }

    void add(const deals::Deal& deal, const deals::Step& step) {
        std::map<std::string, deals::Sum> owners;
        for (const deals::Part& part : step.parts) {
            if (part.received != 0 && counts(part)) {
                owners[part.payee] += part.received;
            }
        }
        const bool is_refund =
            step.kind == journal::Kind::kRefund && (step.sums.refunded != 0 || !owners.empty());
        if (!step.is_trade && !is_refund) {
            return;
        }
        deals::Sum paid = 0;
        for (const auto& [owner, sum] : owners) {
            OwnerIncome& income = received[{owner, step.currency}];
            income.payments += step.is_trade ? 1U : 0U;
            income.sums.add(step.is_trade ? deals::Sums{.gross = sum}
                                          : deals::Sums{.refunded = -sum});
            paid += sum;
        }
        const auto if_known = [&](const std::string& party) {
            return deal.hides_parties && party.empty() ? Cell::hidden() : Cell(party);
        };
        trades += step.is_trade ? 1U : 0U;
        newest[step.place] = {
            id_of(step.place),
            step.time,
            Cell(std::string(word_of(step.kind)), std::string(chinese_of(step.kind))),
            deal.asset,
            if_known(deal.seller),
            if_known(deal.buyer),
            step.currency,
            step.hides_sums ? Cell::hidden() : accounting::sum_cell(step.sums.net()),
            deal.hides_parts && owners.empty() && !sees_all_owners ? Cell::hidden()
                                                                   : accounting::sum_cell(paid)};
        if (newest.size() > options.top.value_or(kTradesShown)) {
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
            with_net({account.first, account.second, paid.payments, paid.sums.gross.to_string()},
                     paid.sums, earnings.options));
    }
    return {totals, products, trades, with_net_columns(received, earnings.options)};
}

}  // namespace

Result<Tables> descendants(const Source& source, const Options& options) {
    if (options.asset.empty()) {
        return fail(Code::kBadRequest,
                    "this report needs an asset: sanquan report descendants --asset CODE");
    }
    const auto asset = contracts::load<wire::AssetRecord>(source.state, keys::asset(options.asset));
    if (!asset) {
        return fail(Code::kNotFound, "asset " + options.asset + " at height " +
                                         std::to_string(source.context.height.value));
    }
    SANQUAN_TRY_ASSIGN(const auto family, deals::family_of(source, options.asset));
    Table products{"products",
                   "衍生产品",
                   {{"asset", "资产"},
                    {"title", "名称"},
                    {"depth", "层级", kNumber},
                    {"made_from", "来源"},
                    {"maker", "加工方", kParty},
                    {"time", "时间", kTime}}};
    Earnings earnings{
        *asset, options,
        options.is_net && contracts::share_of(*asset, source.reader.organisation) == 10'000};
    for (const deals::Descendant& one : family) {
        if (one.depth > 0) {
            products.rows.push_back(product_row(source.state, one));
        }
    }
    SANQUAN_TRY(deals::each_step(
        source, {.asset = options.asset, .with_products = true, .as_released = !options.is_net},
        [&](const deals::Deal& deal, const deals::Step& step) { earnings.add(deal, step); }));
    Tables tables = descendant_tables(options.asset, products, earnings);
    if (!source.reader.sees_everything) {
        tables.push_back(scope_note());
    }
    return tables;
}

}  // namespace sanquan::reports
