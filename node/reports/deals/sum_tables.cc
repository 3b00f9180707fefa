#include "node/reports/deals/sum_tables.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/base/rfc3339.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/books/source.h"
#include "node/reports/deals/deal_tables.h"
#include "node/reports/figures.h"

namespace sanquan::deals {
namespace {

using accounting::append;
using accounting::sum_cell;
using journal::Cell;
using journal::Column;
using journal::Table;
using journal::Type;
using NameAndCurrency = std::pair<std::string, std::string>;

struct TrendUnit {
    const char* name;
    const char* zh;
    std::size_t date_bytes;  // how much of a date names the period
    std::size_t periods;
};
constexpr TrendUnit kIncomeMonths{"months", "月度收入", 7, 12};
constexpr TrendUnit kIncomeDays{"days", "每日收入", 10, 30};
constexpr std::int64_t kIncomeDaySeconds = 86'400;

// A sum of which one term is hidden is hidden too.
struct IncomeSum {
    Sum received = 0;
    Sum expected = 0;
    Sum disputed = 0;
    bool is_hidden = false;

    void add(const Deal& deal, const Part& part) {
        received += part.received;
        (deal.standing == Standing::kDisputed ? disputed : expected) += part.held;
    }
    static std::vector<Column> after_columns(std::vector<Column> columns) {
        append(columns, {{"received", "实收", Type::kMoney},
                         {"expected", "待收", Type::kMoney},
                         {"disputed", "争议中", Type::kMoney}});
        return columns;
    }
    [[nodiscard]] std::vector<Cell> after(std::vector<Cell> cells) const {
        append(cells, unless_hidden(is_hidden,
                                    {sum_cell(received), sum_cell(expected), sum_cell(disputed)}));
        return cells;
    }
};

struct DealSum {
    std::uint64_t count = 0;
    Sums sums;
    IncomeSum income;
    bool hides_count = false;  // a mere payee cannot tell which payments make one deal
    bool hides_sums = false;

    void add(const Deal& deal) {
        ++count;
        sums.add(deal.sums);
        hides_count = hides_count || deal.hides_parties;
        hides_sums = hides_sums || deal.hides_sums;
    }
    static std::vector<Column> after_columns(std::vector<Column> columns) {
        append(columns, {{"currency", "币种"}, {"deals", "交易笔数", Type::kNumber}});
        append(columns, sums_columns());
        return IncomeSum::after_columns(std::move(columns));
    }
    [[nodiscard]] std::vector<Cell> after(std::vector<Cell> cells) const {
        cells.push_back(hides_count ? Cell::hidden() : Cell(count));
        append(cells, unless_hidden(hides_sums, sums_cells(sums)));
        return income.after(std::move(cells));
    }
};

class DealSummary {
  public:
    DealSummary(const reports::Source& source, const Query& query, std::int32_t zone_minutes)
        : reader_(source.reader.organisation),
          party_(query.party.empty() ? reader_ : query.party),
          asset_(query.asset),
          now_(source.context.time),
          zone_minutes_(zone_minutes) {}

    void add(const Deal& deal) {
        DealSum& total = totals_[deal.currency];
        DealSum& of_asset = assets_[{deal.asset, deal.currency}];
        total.add(deal);
        of_asset.add(deal);
        if (deal.hides_parts) {
            with_hidden_parts_.insert(deal.currency);
            total.income.is_hidden = of_asset.income.is_hidden = party_ != reader_;
        }
        for (const Part& part : deal.parts) {
            payees_[{part.payee, part.role, deal.currency}].add(deal, part);
            if (is_income(deal, part)) {
                total.income.add(deal, part);
                of_asset.income.add(deal, part);
                sources_[{part.source, deal.currency}].add(deal, part);
                if (!part.source.empty() && deal.seller != party_) {
                    shares_[deal.currency].add(deal, part);
                }
            }
        }
        for (const Step& step : deal.steps) {
            add_to_trend(deal, step);
        }
    }

    [[nodiscard]] journal::Tables tables() const {
        Table totals{"totals", "合计", DealSum::after_columns({})};
        for (const auto& [currency, sum] : totals_) {
            totals.rows.push_back(sum.after({Cell(currency)}));
        }
        Table assets{"assets", "分资产合计", DealSum::after_columns({Column{"asset", "资产"}})};
        for (const auto& [key, sum] : assets_) {
            assets.rows.push_back(sum.after({key.first, key.second}));
        }
        Table sources{"sources", "分来源收入",
                      IncomeSum::after_columns({{"source", "对应资产"}, {"currency", "币种"}})};
        for (auto [key, sum] : sources_) {
            sum.is_hidden = hides(party_, key.second);
            sources.rows.push_back(sum.after({key.first, key.second}));
        }
        Table shares{"shares", "他方销售的分成",
                     IncomeSum::after_columns({Column{"currency", "币种"}})};
        for (auto [currency, sum] : shares_) {
            sum.is_hidden = hides(party_, currency);
            shares.rows.push_back(sum.after({Cell(currency)}));
        }
        return {
            totals, assets, sources, shares, payees(), trend(kIncomeMonths), trend(kIncomeDays)};
    }

  private:
    // What a product pays for the party's other sources belongs to those.
    [[nodiscard]] bool is_income(const Deal& deal, const Part& part) const {
        return part.payee == party_ &&
               (asset_.empty() || asset_ == deal.asset || asset_ == part.source);
    }

    [[nodiscard]] bool hides(const std::string& payee, const std::string& currency) const {
        return payee != reader_ && with_hidden_parts_.contains(currency);
    }

    [[nodiscard]] std::string period_of(TimeMs time, const TrendUnit& unit,
                                        std::int64_t days_back = 0) const {
        const auto seconds = static_cast<std::int64_t>(time.value / 1'000) + (zone_minutes_ * 60);
        return format_rfc3339(std::max<std::int64_t>(seconds - (days_back * kIncomeDaySeconds), 0))
            .substr(0, unit.date_bytes);
    }

    void add_to_trend(const Deal& deal, const Step& step) {
        for (const Part& part : step.parts) {
            if (is_income(deal, part)) {
                periods_[{period_of(step.time, kIncomeMonths), step.currency}] += part.received;
                periods_[{period_of(step.time, kIncomeDays), step.currency}] += part.received;
            }
        }
    }

    [[nodiscard]] Table payees() const {
        Table table{
            "payees", "各方收入",
            IncomeSum::after_columns(
                {{"payee", "收款方", Type::kParty}, {"role", "款项"}, {"currency", "币种"}})};
        for (auto [key, sum] : payees_) {
            const auto& [payee, role, currency] = key;
            sum.is_hidden = hides(payee, currency);
            table.rows.push_back(sum.after({payee, accounting::entry_cell(role), currency}));
        }
        for (const std::string& currency : with_hidden_parts_) {
            table.rows.push_back(
                IncomeSum{.is_hidden = true}.after({Cell::hidden(), Cell::hidden(), currency}));
        }
        return table;
    }

    [[nodiscard]] Table trend(const TrendUnit& unit) const {
        constexpr std::int64_t kDaysBackMax = 366;
        std::set<std::string> shown;
        for (std::int64_t days = 0; days < kDaysBackMax && shown.size() < unit.periods; ++days) {
            shown.insert(period_of(now_, unit, days));
        }
        Table table{unit.name,
                    unit.zh,
                    {{"period", "期间"}, {"currency", "币种"}, {"received", "实收", Type::kMoney}}};
        for (const auto& [currency, total] : totals_) {
            if (currency.empty()) {
                continue;
            }
            for (const std::string& period : shown) {
                const auto found = periods_.find({period, currency});
                const Sum received = found == periods_.end() ? 0 : found->second;
                table.rows.push_back(
                    {period, currency,
                     total.income.is_hidden ? Cell::hidden() : sum_cell(received)});
            }
        }
        return table;
    }

    std::string reader_;
    std::string party_;
    std::string asset_;
    TimeMs now_;
    std::int64_t zone_minutes_;
    std::map<std::string, DealSum> totals_;
    std::map<NameAndCurrency, DealSum> assets_;
    std::map<NameAndCurrency, IncomeSum> sources_;
    std::map<std::tuple<std::string, accounting::Entry, std::string>, IncomeSum> payees_;
    std::map<std::string, IncomeSum> shares_;
    std::map<NameAndCurrency, Sum> periods_;
    std::set<std::string> with_hidden_parts_;  // currencies
};

// What the party's sales and purchases still hold.
journal::Tables held_deal_tables(const std::string& party, const std::vector<Deal>& deals) {
    constexpr std::size_t kLargestShown = 5;
    const Column held{"held", "托管中", Type::kMoney};
    Table escrow{
        "escrow",
        "托管资金",
        {{"side", "方向"}, {"currency", "币种"}, {"deals", "交易笔数", Type::kNumber}, held}};
    Table largest{"largest",
                  "托管金额最大的交易",
                  {{"side", "方向"},
                   {"id", "交易编号"},
                   {"asset", "资产"},
                   {"seller", "卖方", Type::kParty},
                   {"buyer", "买方", Type::kParty},
                   {"currency", "币种"},
                   held}};
    for (const bool sells : {true, false}) {
        const Cell side = sells ? Cell("sales", "销售") : Cell("purchases", "采购");
        std::map<std::string, DealSum> currencies;
        std::multimap<Sum, const Deal*> ranking;
        for (const Deal& deal : deals) {
            if (party == (sells ? deal.seller : deal.buyer)) {
                currencies[deal.currency].add(deal);
                ranking.emplace(-deal.sums.held, &deal);
            }
        }
        for (const auto& [currency, sum] : currencies) {
            escrow.rows.push_back({side, currency});
            append(escrow.rows.back(),
                   unless_hidden(sum.hides_sums, {sum.count, sum_cell(sum.sums.held)}));
        }
        std::size_t rank = 0;
        for (const auto& [order, deal] : ranking) {
            if (++rank <= kLargestShown && !deal->hides_sums) {
                largest.rows.push_back({side, deal->id, deal->asset, deal->seller, deal->buyer,
                                        deal->currency, sum_cell(deal->sums.held)});
            }
        }
    }
    return {escrow, largest};
}

}  // namespace

Result<journal::Tables> sum_tables(const reports::Source& source, const Query& query,
                                   const DealBatches& each_batch, std::int32_t zone_minutes) {
    DealSummary summary(source, query, zone_minutes);
    std::vector<Deal> holding;
    const auto add = [&](const Deal& deal) {
        const bool is_free_grant = deal.id == deal.grant && deal.currency.empty();
        const bool earns = query.party.empty() || query.party == deal.seller ||
                           std::ranges::count(deal.parts, query.party, &Part::payee) > 0;
        if (earns && !is_free_grant) {
            summary.add(deal);
        }
        if ((query.party == deal.seller || query.party == deal.buyer) && !deal.order.empty() &&
            (deal.sums.held > 0 || deal.hides_sums)) {
            holding.push_back(deal);
        }
    };
    SANQUAN_TRY(
        each_batch([&](const std::vector<Deal>& deals) { std::ranges::for_each(deals, add); }));
    journal::Tables tables = summary.tables();
    if (!query.party.empty()) {
        append(tables, held_deal_tables(query.party, holding));
    }
    const reports::Reader& reader = source.reader;
    if (!reader.sees_everything && query.party != reader.organisation &&
        (query.asset.empty() || !reader.sees_asset(query.asset))) {
        tables.push_back(reports::scope_note());
    }
    return tables;
}

journal::Tables case_deal_tables(const ReadView& state, const std::vector<Deal>& deals) {
    Table listed{"deals",
                 "涉案交易",
                 {{"id", "交易编号"},
                  {"time", "时间", Type::kTime},
                  {"asset", "资产"},
                  {"title", "名称"},
                  {"seller", "卖方", Type::kParty},
                  {"buyer", "买方", Type::kParty},
                  {"standing", "状态"},
                  {"currency", "币种"}}};
    Table totals{"totals", "合计", {{"currency", "币种"}, {"deals", "交易笔数", Type::kNumber}}};
    for (Table* table : {&listed, &totals}) {
        append(table->columns, {{"paid", "买方已付", Type::kMoney},
                                {"returned", "退回买方", Type::kMoney},
                                {"held", "托管中", Type::kMoney},
                                {"net", "净额", Type::kMoney}});
    }
    const auto figures = [](bool is_hidden, const Sums& sums) {
        return unless_hidden(is_hidden, {sum_cell(sums.paid), sum_cell(sums.returned),
                                         sum_cell(sums.held), sum_cell(sums.net())});
    };
    std::map<std::string, DealSum> currencies;
    for (const Deal& deal : deals) {
        const auto entry = contracts::or_blank(
            contracts::peek<wire::DatasetRecord>(state, keys::dataset(deal.asset)));
        listed.rows.push_back({deal.id, deal.time, deal.asset,
                               reports::text_cell(entry->dataset().title()), deal.seller,
                               deal.buyer, standing_cell(deal.standing), deal.currency});
        if (!deal.currency.empty()) {
            append(listed.rows.back(), figures(deal.hides_sums, deal.sums));
            currencies[deal.currency].add(deal);
        }
        listed.rows.back().resize(listed.columns.size());
    }
    for (const auto& [currency, sum] : currencies) {
        totals.rows.push_back({currency, sum.count});
        append(totals.rows.back(), figures(sum.hides_sums, sum.sums));
    }
    return {listed, totals};
}

}  // namespace sanquan::deals
