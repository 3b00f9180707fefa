// The report `disclosure`.
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "contracts/market/market_rules.h"
#include "contracts/policy/dates.h"
#include "contracts/policy/forms.h"
#include "contracts/rights/asset_records.h"
#include "node/reports/deals/deals.h"
#include "node/reports/price_cells.h"
#include "node/reports/reports.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {
namespace {

// Amount and currency. Both are empty when a later version of the form has given the field another type.
std::pair<std::string_view, std::string_view> stated_money(std::string_view value) {
    const auto gap = value.find(' ');
    if (gap == std::string_view::npos || value.size() != gap + 4 ||
        !Amount::parse(value.substr(0, gap))) {
        return {};
    }
    return {value.substr(0, gap), value.substr(gap + 1)};
}

// From rules version 3 on, the accounts of another year than those that are due disclose nothing.
bool is_recent(const Source& source, const Statement& accounts) {
    const std::uint64_t year = contracts::field_number(accounts.value("year")).value_or(0);
    const TimeMs now = source.context.time;
    return !source.context.has(contracts::Change::kRequirementsCompareValues) ||
           (year >= contracts::accounts_year(now) && year <= contracts::statement_year(now));
}

Result<Table> undisclosed_sellers(const Source& source, const std::set<std::string>& disclosed) {
    std::map<std::string, std::uint64_t> listings;
    SANQUAN_TRY(source.each<wire::ListingRecord>(
        "listing/", [&](const std::string& /*id*/, const wire::ListingRecord& listing) {
            if (listing.terms().has_price() && !disclosed.contains(listing.seller()) &&
                contracts::require_open(source.state, source.context, listing).passed() &&
                contracts::load_asset(source.state, listing.terms().asset()).source_class() <=
                    wire::PUBLIC_DATA) {  // or unknown, which has the same duties
                ++listings[listing.seller()];
            }
        }));
    Table sellers{"undisclosed",
                  "尚未披露的卖方",
                  {{"party", "卖方", kParty}, {"listings", "公共数据有偿挂牌", kNumber}}};
    for (const auto& [seller, count] : listings) {
        sellers.rows.push_back({seller, count});
    }
    return sellers;
}

// What each seller sold in each calendar year, whatever the report's period: accounts come a year later.
class LedgerRevenue {
  public:
    Status load(Source source) {
        source.from = Height{1};
        const deals::Query all{.detail = deals::Detail::kTurnover};
        return deals::each_step(source, all, [&](const deals::Deal& deal, const deals::Step& step) {
            if (deal.asset.empty() || deal.way == deals::Way::kShares || step.sums.net() == 0) {
                return;
            }
            Sales& sales = sales_[{std::to_string(contracts::statement_year(step.time)),
                                   deal.seller, step.currency}];
            sales.all.add(step.sums);
            if (contracts::peek_asset(source.state, deal.asset)->source_class() <=
                wire::PUBLIC_DATA) {
                sales.of_public_data.add(step.sums);
            }
        });
    }

    // `row` begins with year, party, figure and currency.
    void append_to(std::vector<Cell>& row, const Reader& reader) {
        if (!reader.sees_everything && reader.organisation != row[1].text) {
            row.insert(row.end(), 2, Cell::hidden());
            return;
        }
        const Sales& sales = sales_[{row[0].text, row[1].text, row[3].text}];
        row.insert(row.end(), {sales.all.net.to_string(), sales.of_public_data.net.to_string()});
    }

  private:
    struct Sales {
        GrossAndNet all;
        GrossAndNet of_public_data;
    };
    std::map<std::tuple<std::string, std::string, std::string>, Sales> sales_;
};

Status add_ledger_revenue(const Source& source, Tables& tables) {
    Table& declared = tables.front();
    declared.columns.insert(declared.columns.end(), {{"ledger_net", "账本净销售额", kMoney},
                                                     {"of_public_data", "其中公共数据", kMoney}});
    LedgerRevenue revenue;
    Status loaded = declared.rows.empty() ? Status() : revenue.load(source);
    if (!loaded && loaded.error().code != Code::kHistoryPruned &&
        loaded.error().code != Code::kHistoryLost) {
        return loaded;
    }
    for (std::vector<Cell>& row : declared.rows) {
        if (loaded && row[2].text == "revenue") {
            revenue.append_to(row, source.reader);
        }
        row.resize(declared.columns.size());
    }
    if (!loaded) {
        tables.emplace_back(scope_note()).rows.front().front() =
            Cell("The ledger's revenue is left out, because this node lacks earlier blocks.",
                 "该节点缺少早期区块，故未列出账本记载的收入。");
    }
    return {};
}

}  // namespace

Result<Tables> disclosure(const Source& source, const Options& options) {
    FirstRows figures(options);
    FirstRows ceilings(options);
    std::set<std::string> disclosed;
    SANQUAN_TRY(
        each_statement(source, {"public-disclosure", "fee-ceiling"}, [&](const Statement& one) {
            if (one.is("fee-ceiling") && one.holds()) {
                for (const wire::Fact& value : one.record.terms().values()) {
                    const auto [amount, currency] = stated_money(value.value());
                    ceilings.add(one, {one.record.sector(), currency, amount, one.record.id()});
                }
            } else if (one.is("public-disclosure") && !one.is_withdrawn()) {
                // Each figure has its own currency, and therefore its own row.
                for (const Cell& figure : {Cell("revenue", "收入"), Cell("cost", "成本")}) {
                    const auto [amount, currency] = stated_money(one.value(figure.text));
                    figures.add(one, {one.value("year"), one.record.signer(), figure, currency,
                                      amount, one.record.id()});
                }
                if (one.holds() && is_recent(source, one)) {
                    disclosed.insert(one.subject_id());
                }
            }
        }));
    Tables tables;
    figures.append({"disclosures",
                    "年度披露",
                    {{"year", "年度"},
                     {"party", "运营机构", kParty},
                     {"figure", "项目"},
                     {"currency", "币种"},
                     {"amount", "金额", kMoney},
                     {"statement", "声明编号"}}},
                   tables);
    if (options.is_net) {
        SANQUAN_TRY(add_ledger_revenue(source, tables));
    }
    SANQUAN_TRY_ASSIGN(auto sellers, undisclosed_sellers(source, disclosed));
    tables.push_back(std::move(sellers));
    ceilings.append({"ceilings",
                     "收费上限",
                     {{"sector", "行业"},
                      {"currency", "币种"},
                      {"amount", "上限", kMoney},
                      {"statement", "声明编号"}}},
                    tables);
    return tables;
}

}  // namespace sanquan::reports
