#include "node/reports/deals/deal_tables.h"

#include <array>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/state_keys.h"
#include "node/reports/books/source.h"
#include "node/reports/deals/advances.h"
#include "node/reports/deals/licence_bar.h"

namespace sanquan::deals {
namespace {

using accounting::append;
using accounting::sum_cell;
using journal::Cell;
using journal::Column;
using enum journal::Type;
using Words = std::pair<const char*, const char*>;

void add_item(Cell& list, const std::string& item) {
    list.text.append(list.text.empty() ? "" : " ").append(item);
}

// Deals and steps share these columns.
std::vector<Column> with_figures(std::vector<Column> columns) {
    append(columns, {{"asset", "资产"},
                     {"sources", "来源资产", kList},
                     {"sector", "行业"},
                     {"way", "取得方式"},
                     {"seller", "卖方", kParty},
                     {"buyer", "买方", kParty},
                     {"currency", "币种"},
                     {"listed", "挂牌价", kMoney},
                     {"agreed", "成交价", kMoney}});
    append(columns, sums_columns());
    return columns;
}

std::vector<Cell> figure_cells(const Deal& deal, const std::string& currency, const Sums& sums) {
    Cell sources;
    for (const std::string& source : deal.sources) {
        add_item(sources, source);
    }
    const bool is_priced = deal.currency.empty() || currency == deal.currency;
    std::vector<Cell> cells{deal.asset, sources, deal.sector};
    append(cells, unless_hidden(deal.hides_parties, {way_cell(deal.way), deal.seller, deal.buyer}));
    cells.emplace_back(currency);
    append(cells, unless_hidden(deal.hides_price,
                                {sum_cell(deal.listed.value_or(0), is_priced && deal.listed),
                                 sum_cell(is_priced ? deal.agreed : 0)}));
    append(cells, unless_hidden(deal.hides_sums, sums_cells(sums)));
    return cells;
}

}  // namespace

std::vector<Cell> unless_hidden(bool is_hidden, std::vector<Cell> cells) {
    return is_hidden ? std::vector(cells.size(), Cell::hidden()) : std::move(cells);
}

std::vector<Column> sums_columns() {
    return {{"paid", "买方已付", kMoney},  {"held", "托管中", kMoney},
            {"gross", "结算总额", kMoney}, {"refunded", "结算后退款", kMoney},
            {"net", "净额", kMoney},       {"returned", "退回买方", kMoney}};
}

std::vector<Cell> sums_cells(const Sums& sums) {
    return {sum_cell(sums.paid),     sum_cell(sums.held),  sum_cell(sums.gross),
            sum_cell(sums.refunded), sum_cell(sums.net()), sum_cell(sums.returned)};
}

Cell way_cell(Way way) {
    static constexpr auto kWords = std::to_array<Words>({{"licence", "购买许可"},
                                                         {"subscription", "订阅"},
                                                         {"trial", "试用"},
                                                         {"calls", "接口调用"},
                                                         {"agreement", "协议"},
                                                         {"ownership", "所有权转让"},
                                                         {"shares", "份额转让"},
                                                         {"grant", "直接授权"},
                                                         {"operation", "授权运营"}});
    const auto& [word, zh] = kWords[static_cast<std::size_t>(way)];
    return {word, zh};
}

Cell standing_cell(Standing standing) {
    static constexpr auto kWords = std::to_array<Words>({{"open", "待结算"},
                                                         {"disputed", "争议中"},
                                                         {"cancelled", "已取消"},
                                                         {"running", "有效期内"},
                                                         {"ended", "已到期"},
                                                         {"revoked", "已撤销"},
                                                         {"done", "已完成"}});
    const auto& [word, zh] = kWords[static_cast<std::size_t>(standing)];
    return {word, zh};
}

Cell editions_cell(const reports::Source& source, const Deal& deal) {
    using contracts::IncludedEditions;
    if (deal.hides_parties) {
        return Cell::hidden();
    }
    const ReadView& state = source.state;
    const auto order = contracts::peek<wire::OrderRecord>(state, keys::order(deal.order));
    if (deal.asset.empty() || deal.way == Way::kCalls ||
        (order && deal.grant.empty() && order->delivered().empty())) {
        return {};
    }
    auto included = IncludedEditions::all(deal.time);
    if (!deal.grant.empty()) {
        included = IncludedEditions::of_grant(state, source.context, deal.grant);
    } else if (order && deal.way != Way::kOwnership) {
        included = IncludedEditions::of_order(state, source.context, *order);
    }
    const TimeMs end = deal.revoked.value != 0 ? deal.revoked : deal.until;
    const std::uint32_t count = contracts::edition_count(state, deal.asset);
    Cell runs;
    for (std::uint32_t number = 1, first = 1; number <= count + 1; ++number) {
        const auto edition =
            number <= count ? contracts::find_edition(state, deal.asset, number) : std::nullopt;
        if (edition && (end.value == 0 || edition->published_ms() <= end.value) &&
            included.check(state, *edition).passed()) {
            continue;
        }
        if (first < number) {
            add_item(runs, std::to_string(first));
        }
        if (first + 1 < number) {
            runs.text.append("-").append(std::to_string(number - 1));
        }
        first = number + 1;
    }
    return runs;
}

journal::Table deals_table(const reports::Source& source, const std::vector<Deal>& deals) {
    journal::Table table{"deals", "交易台账",
                         with_figures({{"id", "交易编号"}, {"time", "时间", kTime}})};
    append(table.columns,
           {{"standing", "状态"},
            {"grant", "授权"},
            {"from", "起始时间", kTime},
            {"until", "截止时间", kTime},
            {"revoked", "撤销时间", kTime},
            {"editions", "期次", kList},
            {"blocked_by", "受阻原因", journal::Type::kText, /*is_field_only=*/true}});
    for (const Deal& deal : deals) {
        std::vector<Cell> cells{deal.id, deal.time};
        append(cells, figure_cells(deal, deal.currency, deal.sums));
        append(cells, unless_hidden(deal.hides_parties,
                                    {standing_cell(deal.standing), deal.grant, deal.from,
                                     deal.until, deal.revoked, editions_cell(source, deal)}));
        const Code bar = deal.standing == Standing::kRunning && deal.from <= source.context.time
                             ? reports::licence_bar(source.state, source.context, deal.grant)
                             : Code::kOk;
        cells.emplace_back(std::string(bar == Code::kOk ? "" : text(bar)));
        table.rows.push_back(std::move(cells));
    }
    return table;
}

journal::Table parts_table(const std::vector<Deal>& deals) {
    journal::Table table{"parts",
                         "各方分成",
                         {{"deal", "交易编号"},
                          {"currency", "币种"},
                          {"payee", "收款方", kParty},
                          {"role", "款项"},
                          {"source", "对应资产"},
                          {"basis_points", "约定比例（万分之）", kNumber},
                          {"promised", "约定金额", kMoney},
                          {"received", "实收", kMoney},
                          {"held", "托管中", kMoney},
                          {"advanced", "垫付退款", kMoney, /*is_field_only=*/true}}};
    for (const Deal& deal : deals) {
        for (const Part& part : deal.parts) {
            const Sum advanced = advanced_by(deal, part);
            table.rows.push_back(
                {deal.id, deal.currency, part.payee, accounting::entry_cell(part.role), part.source,
                 sum_cell(part.promised_points, part.promised_points != 0), sum_cell(part.promised),
                 sum_cell(part.received), sum_cell(part.held), sum_cell(advanced, advanced != 0)});
        }
        if (deal.hides_parts) {
            std::vector<Cell> others{deal.id, deal.currency};
            // The released list of hidden columns stays as it is.
            others.resize(table.columns.size() - 1, Cell::hidden());
            others.emplace_back();
            table.rows.push_back(std::move(others));
        }
    }
    return table;
}

journal::Table steps_table() {
    journal::Table table{
        "steps", "交易收付明细",
        with_figures(
            {{"id", "流水号"}, {"time", "时间", kTime}, {"kind", "类别"}, {"deal", "交易编号"}})};
    append(table.columns, {{"parts", "各方分成", kList}, {"other_parts", "其他分成"}});
    return table;
}

std::vector<Cell> step_cells(const Deal& deal, const Step& step) {
    std::vector<Cell> cells{
        id_of(step.place), step.time,
        Cell(std::string(word_of(step.kind)), std::string(chinese_of(step.kind))), deal.id};
    const bool has_currency = step.hides_sums || step.moves_money();
    append(cells, figure_cells(deal, has_currency ? step.currency : deal.currency, step.sums));
    Cell parts;
    for (const Part& part : step.parts) {
        add_item(parts, part.payee);
        for (const Cell& field :
             {accounting::entry_cell(part.role), Cell(part.source), sum_cell(part.received)}) {
            parts.text.append(":").append(field.text);
        }
    }
    append(cells, {parts, deal.hides_parts ? Cell::hidden() : Cell()});
    return cells;
}

}  // namespace sanquan::deals
