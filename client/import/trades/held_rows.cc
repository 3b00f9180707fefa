#include "client/import/trades/held_rows.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/import/trades/sale_status.h"
#include "client/import/trades/trade_table.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kFilterValuesShown = 8;

// A list of the good values is the safer filter, since tomorrow's file may have a new bad one.
std::string filter_for(const SheetTable& table, std::size_t column,
                       const std::vector<SaleStatus>& statuses,
                       const std::vector<TradeRow>& trades) {
    std::map<SaleStatus, std::set<std::string>> values;
    for (std::size_t i = 0; i < trades.size(); ++i) {
        if (trades[i].status != TradeStatus::kSkipped &&
            values[statuses[i]].size() < kFilterValuesShown) {
            values[statuses[i]].insert(plain_cell_at(table.rows[i], column));
        }
    }
    if (!values.contains(SaleStatus::kUnfinished)) {
        return {};
    }
    const bool lists_good = values.contains(SaleStatus::kCompleted) &&
                            !values.contains(SaleStatus::kUnstated) &&
                            !values.contains(SaleStatus::kAside);
    std::string options;
    for (const auto& value :
         values[lists_good ? SaleStatus::kCompleted : SaleStatus::kUnfinished]) {
        options += where_option(table.header, column, lists_good ? "=" : "!=", value);
    }
    return options;
}

}  // namespace

std::string find_unfinished(const SheetTable& table, const RowFilter& filter,
                            std::vector<TradeRow>& trades) {
    std::string options;
    for (const std::size_t column : other_columns(table)) {
        const auto statuses = read_sale_statuses(table, column);
        const bool is_chosen = filter.names_values_of(column);
        for (std::size_t i = 0; i < trades.size(); ++i) {
            if (statuses[i] == SaleStatus::kUnfinished && trades[i].unfinished.empty() &&
                (!is_chosen || trades[i].status == TradeStatus::kSkipped)) {
                trades[i].unfinished = plain_cell_at(table.header, column) + "=" +
                                       plain_cell_at(table.rows[i], column);
            }
        }
        options += is_chosen ? "" : filter_for(table, column, statuses, trades);
    }
    return options;
}

void hold_unfinished(const Language& language, std::vector<TradeRow>& trades) {
    for (TradeRow& trade : trades) {
        // An unreadable row counts too: a refund with a negative price means that its sale is off.
        if (!trade.unfinished.empty() &&
            (trade.is_unchecked() || trade.status == TradeStatus::kInvalid)) {
            trade.hold(TradeDoubt::kUnfinished,
                       language.say("{0} suggests that this is not a completed sale",
                                    "“{0}”表明这可能不是已完成的交易", trade.unfinished));
        }
    }
}

void hold_zero_prices(const Language& language, std::vector<TradeRow>& trades) {
    for (TradeRow& trade : trades) {
        if (trade.is_unchecked() && trade.price.amount.is_zero()) {
            trade.hold(
                TradeDoubt::kZeroPrice,
                language.say("the price is zero, so the asset would be given away; correct "
                             "it, or give --allow zero-price",
                             "成交价为零，资产将被无偿转让；请更正，或加 --allow zero-price"));
        }
    }
}

void seek_consent(const TradeConsent& consent, TradeDoubt doubt, std::vector<TradeRow>& trades) {
    if (std::ranges::count(trades, doubt, &TradeRow::doubt) == 0 || !consent(doubt)) {
        return;
    }
    for (TradeRow& trade : trades) {
        if (trade.doubt == doubt) {
            trade.mark(TradeStatus::kNotSent);
        }
    }
}

}  // namespace sanquan::imports
