#include "client/import/trades/booking_order.h"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <string_view>
#include <utility>

namespace sanquan::imports {
namespace {

struct DatedSale {
    TradeRow* trade;
    std::pair<std::string_view, int> moment;  // the day, and the second within it
};

using SaleSequence = std::vector<DatedSale>;

// Times of day count only if every sale has one.
SaleSequence dated_sales(const SheetTable& table, std::vector<TradeRow>& trades) {
    SaleSequence sales;
    bool are_timed = true;
    for (std::size_t i = 0; i < trades.size(); ++i) {
        if (trades[i].is_sale()) {
            const auto second = read_second_of_day(table.cell(table.rows[i], "date").text);
            are_timed &= second.has_value();
            sales.push_back({&trades[i], {trades[i].date, second.value_or(0)}});
        }
    }
    for (DatedSale& sale : sales) {
        sale.moment.second = are_timed ? sale.moment.second : 0;
    }
    return sales;
}

// Counts the sales that are odd beside the previous sale of their asset.
template <typename IsOdd>
std::size_t count_odd_resales(const SaleSequence& sales, const IsOdd& is_odd) {
    std::map<std::string_view, const DatedSale*> last;
    std::size_t count = 0;
    for (const DatedSale& sale : sales) {
        const DatedSale* previous = std::exchange(last[sale.trade->asset], &sale);
        count += previous != nullptr && is_odd(*previous, sale) ? 1U : 0U;
    }
    return count;
}

std::size_t ownership_gaps(const SaleSequence& sales) {
    return count_odd_resales(sales, [](const DatedSale& previous, const DatedSale& sale) {
        return previous.trade->buyer != sale.trade->seller;
    });
}

// An export lists the sales of one moment backwards too, but a table that somebody sorted may not.
SaleSequence sorted_by_date(const SaleSequence& listed, bool runs_backwards) {
    SaleSequence likely = listed;
    SaleSequence other = listed;
    std::ranges::reverse(runs_backwards ? likely : other);
    std::ranges::stable_sort(likely, {}, &DatedSale::moment);
    std::ranges::stable_sort(other, {}, &DatedSale::moment);
    return ownership_gaps(other) < ownership_gaps(likely) ? other : likely;
}

BookingOrder put_in_order(SaleSequence& sales) {
    const bool never_falls = std::ranges::is_sorted(sales, {}, &DatedSale::moment);
    const bool never_rises = std::ranges::is_sorted(sales, std::greater(), &DatedSale::moment);
    if (never_falls && never_rises) {
        if (ownership_gaps(sales) == 0 || ownership_gaps({sales.rbegin(), sales.rend()}) > 0) {
            return BookingOrder::kAsListed;
        }
        std::ranges::reverse(sales);
        return BookingOrder::kFromBottom;
    }
    const auto is_older = [](const DatedSale& previous, const DatedSale& sale) {
        return sale.moment < previous.moment;
    };
    if (!never_rises && count_odd_resales(sales, is_older) == 0) {
        return BookingOrder::kAsListed;
    }
    SaleSequence sorted = sorted_by_date(sales, never_rises);
    if (ownership_gaps(sorted) > ownership_gaps(sales)) {
        return BookingOrder::kDespiteDates;
    }
    sales = std::move(sorted);
    return BookingOrder::kByDate;
}

}  // namespace

BookingOrder settle_booking_order(const SheetTable& table, std::vector<TradeRow>& trades) {
    SaleSequence sales = dated_sales(table, trades);
    const BookingOrder order = put_in_order(sales);
    for (std::size_t turn = 0; const DatedSale& sale : sales) {
        sale.trade->turn = ++turn;
    }
    return order;
}

std::vector<std::size_t> in_booking_order(const std::vector<TradeRow>& trades) {
    std::vector<std::size_t> order(trades.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return trades[i].turn; });
    return order;
}

const char* booking_order_sentence(BookingOrder order, const Language& language) {
    switch (order) {
        case BookingOrder::kByDate:
            return language.say(
                "newer sales stand above older ones, so the rows are booked by date, oldest first",
                "较新的交易排在较早的交易之前，因此按日期从早到晚入账");
        case BookingOrder::kFromBottom:
            return language.say(
                "each resale stands above the sale that it follows, so the rows are booked from "
                "the bottom up",
                "各笔转售均排在其前一笔交易之前，因此自下而上入账");
        case BookingOrder::kDespiteDates:
            return language.say(
                "some dates run backwards, but sellers and buyers follow the order of the file, so "
                "the rows are booked as listed; check the dates",
                "部分日期先后颠倒，但买卖双方按文件顺序前后衔接，因此按文件顺序入账；请核对日期");
        case BookingOrder::kAsListed:
            break;
    }
    return "";
}

}  // namespace sanquan::imports
