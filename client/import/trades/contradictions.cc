// The warnings of trade_warnings.h that compare a sale with the rest of its row.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>

#include "client/import/sheets/column_report.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/booking_order.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/joined_units.h"
#include "client/import/trades/trade_table.h"
#include "client/import/trades/trade_warnings.h"

namespace sanquan::imports {
namespace {

constexpr std::string_view kUseWords =
    "许可|授权|订阅|调用|接口|包年|包月|年费|月费|续费|按次|按量|租赁|租用|试用|使用权|经营权|"
    "使用期|"
    "服务期|licence|license|licences|licenses|licensed|licensing|licensee|subscription|"
    "subscriptions|subscriber|api|calls|per call|per use|per month|per year|usage|rental|lease|"
    "renewal|trial|non-exclusive|right to use";
constexpr std::string_view kOwnershipWords =
    "所有权|买断|许可证|授权代表|授权人|ownership|outright|business licence|business license";
constexpr std::string_view kShareWords = "份额|转让比例|权益比例|share|shares|stake";
constexpr std::string_view kSellerWords =
    "卖方|卖家|供方|供应商|提供方|出让|转让方|出售方|销售方|收款方|所有权人|seller|vendor|supplier|"
    "provider|owner|payee|sold by";
constexpr std::string_view kQuantityWords =
    "数量|份数|件数|次数|条数|调用量|quantity|qty|units|calls|copies";
constexpr std::string_view kAmountWords = "金额|总价|总额|合计|小计|成交额|价款|amount|total|sum";

// Remembers the verdict on each value, since most columns have few.
template <typename Judge>
auto judge_of_column(const TradeReview& review, std::size_t column, Judge judge) {
    using Verdict = decltype(judge(std::string()));
    return [&review, column, judge,
            verdicts = std::make_shared<std::map<std::string, Verdict>>()](std::size_t row) {
        const auto [entry, is_new] = verdicts->try_emplace(review.cell(row, column));
        if (is_new) {
            entry->second = judge(entry->first);
        }
        return entry->second;
    };
}

bool speaks_of_use(const std::string& text) {
    return has_letters(text) && mentions(without_words(text, "手续费"), kUseWords) &&
           !mentions(text, kOwnershipWords);
}

void warn_of_lesser_rights(TradeReview& review, std::size_t column) {
    const std::string heading = simplified_cell(review.heading(column));
    const bool is_about_use = speaks_of_use(heading);
    const bool is_about_share = mentions(heading, kShareWords);
    const auto is_lesser = judge_of_column(review, column, [&](const std::string& cell) {
        const std::string text = simplified_cell(cell);
        return speaks_of_use(text) ||
               (is_about_use && !says_nothing(text) && !mentions(text, kOwnershipWords)) ||
               (is_about_share && !says_nothing(text) && !text.starts_with("100") &&
                !is_one_of(text, "1|全部|all"));
    });
    review.warn("not_ownership", is_lesser, [&](std::size_t i) {
        return review.session.say(
            "{0}={1} suggests a licence, a service or a share, but this import passes the whole "
            "ownership for good; leave such rows out with --where",
            "“{0}={1}”像是许可、服务或部分份额，但本命令会永久转让全部所有权；"
            "可用 --where 排除这些行",
            review.heading(column), review.cell(i, column));
    });
}

void warn_of_currency(TradeReview& review, std::size_t column) {
    const auto currency_in = judge_of_column(review, column, [&](const std::string& cell) {
        return currency_named(cell, review.rules.prices);
    });
    const auto differs = [&](std::size_t i) {
        const std::string named = currency_in(i);
        return !named.empty() && named != review.trades[i].price.currency;
    };
    review.warn("other_currency", differs, [&](std::size_t i) {
        return review.session.say(
            "{0} says {1}, but the price is booked in {2}; to use it, give {3}",
            "“{0}”列为 {1}，但价格将按 {2} 入账；如要采用该列，请加 {3}", review.heading(column),
            review.cell(i, column), review.trades[i].price.currency,
            columns_option(review.table, {{"currency", column}}));
    });
}

void warn_of_seller(TradeReview& review, std::size_t column) {
    const bool is_about_seller = mentions(simplified_cell(review.heading(column)), kSellerWords);
    const auto party_in = judge_of_column(review, column, [&](const std::string& cell) {
        return has_letters(simplified_cell(cell)) ? review.rules.party_of(cell).value_or("") : "";
    });
    const auto differs = [&](std::size_t i) {
        const std::string party = party_in(i);
        return party.empty() ? is_about_seller && !review.cell(i, column).empty()
                             : party != review.trades[i].seller && party != review.trades[i].buyer;
    };
    review.warn("other_seller", differs, [&](std::size_t i) {
        return review.session.say(
            "{0} names {1}, but the sender {2} is booked as the seller; to use it, give {3}",
            "“{0}”列为 {1}，但卖方将记为发送方 {2}；如要采用该列，请加 {3}", review.heading(column),
            review.cell(i, column), review.trades[i].seller,
            columns_option(review.table, {{"seller", column}}));
    });
}

template <typename Fits>
std::optional<std::size_t> other_column_that(const TradeReview& review, const Fits& fits) {
    for (const std::size_t column : other_columns(review.table)) {
        if (fits(review.heading(column))) {
            return column;
        }
    }
    return std::nullopt;
}

void warn_of_wrong_product(TradeReview& review, std::size_t quantity, std::size_t unit_price) {
    const PriceColumn prices(review.table, review.rules.prices, {});
    const std::size_t price = review.table.columns.at("price");
    const double scale = prices.scale_of(unit_price) / prices.scale_of(price);
    const auto differs = [&](std::size_t i) {
        const SheetRow& row = review.table.rows[i];
        const auto count = prices.figure(row, quantity);
        const auto each = prices.figure(row, unit_price);
        const auto total = prices.figure(row, price);
        return count && each && total && !is_same_figure(*count * *each * scale, *total);
    };
    review.warn("quantity", differs, [&](std::size_t i) {
        return review.session.say("{0} {1} × {2} {3} is not {4} {5}, which is booked",
                                  "{0} {1} × {2} {3} 不等于将要入账的{4} {5}",
                                  review.heading(quantity), review.cell(i, quantity),
                                  review.heading(unit_price), review.cell(i, unit_price),
                                  review.heading(price), review.cell(i, price));
    });
}

void warn_of_quantities(TradeReview& review) {
    const auto is_quantity = [](const std::string& heading) {
        return mentions(simplified_cell(heading), kQuantityWords);
    };
    const auto is_per_unit = [](const std::string& heading) {
        return names_unit_price(simplified_cell(heading));
    };
    const auto is_amount = [](const std::string& heading) {
        return mentions(simplified_cell(heading), kAmountWords);
    };
    const auto quantity = other_column_that(review, is_quantity);
    const auto unit_price = other_column_that(review, is_per_unit);
    const std::size_t price = review.table.columns.at("price");
    const bool is_unit_price = is_per_unit(review.heading(price));
    if (quantity && unit_price && !is_unit_price) {
        warn_of_wrong_product(review, *quantity, *unit_price);
        return;
    }
    if (!is_unit_price && (!quantity || is_amount(review.heading(price)))) {
        return;
    }
    const PriceColumn prices(review.table, review.rules.prices, {});
    const auto amount = other_column_that(review, is_amount);
    const auto may_be_more = [&](std::size_t i) {
        const SheetRow& row = review.table.rows[i];
        return (!quantity || prices.figure(row, *quantity).value_or(1) != 1) &&
               (!amount || prices.figure(row, *amount) != prices.figure(row, price));
    };
    review.warn("unit_price", may_be_more, [&](std::size_t i) {
        return review.session.say(
            "{0} {1} may be the price of one unit, but it is booked as the whole price; name the "
            "column of the amount with {2}",
            "{0} {1} 可能是单价，但将作为总价入账；请用 {2} 指定总价所在的列",
            review.heading(price), review.cell(i, price),
            amount ? columns_option(review.table, {{"price", *amount}})
                   : review.session.say("--columns price=HEADING", "--columns price=列名"));
    });
}

void warn_of_heading(TradeReview& review) {
    const std::string heading = review.heading(review.table.columns.at("price"));
    const std::string word = joined_unit(heading).strange;
    review.warn(
        "heading_word", [&](std::size_t) { return !word.empty(); },
        [&](std::size_t i) {
            return review.session.say(
                "\"{0}\" in the heading {1} is not understood, and the prices are booked in {2}; "
                "if it names a unit or currency, convert them first",
                "无法识别列名 {1} 中的“{0}”，价格将按 {2} 入账；如它表示单位或币种，请先换算", word,
                heading, review.trades[i].price.currency);
        });
}

void warn_of_resales(TradeReview& review) {
    // The row in which a party sold an asset that it has not bought back since.
    std::map<std::pair<std::string, std::string>, std::size_t> sold_in;
    std::vector<std::size_t> earlier(review.trades.size());
    for (const std::size_t i : in_booking_order(review.trades)) {
        if (const TradeRow& trade = review.trades[i]; trade.is_sale() && trade.unfinished.empty()) {
            const auto [sale, is_first] =
                sold_in.try_emplace({trade.asset, trade.seller}, trade.number);
            earlier[i] = is_first ? 0 : sale->second;
            sold_in.erase({trade.asset, trade.buyer});
        }
    }
    review.warn(
        "sold_again", [&](std::size_t i) { return earlier[i] != 0; },
        [&](std::size_t i) {
            return review.session.say(
                "{0} sells {1} again after row {2}, as if these were licences; here the first "
                "buyer becomes the owner for good",
                "{0} 在第 {2} 行之后再次出售 {1}，像是在出售许可；"
                "本命令会把所有权永久转让给第一个买方",
                review.trades[i].seller, review.trades[i].asset, earlier[i]);
        });
}

}  // namespace

void warn_of_contradictions(TradeReview& review) {
    for (const char* field : {"price", "buyer"}) {  // 许可费, "licensee"
        const std::size_t column = review.table.columns.at(field);
        if (speaks_of_use(simplified_cell(review.heading(column)))) {
            warn_of_lesser_rights(review, column);
        }
    }
    for (const std::size_t column : other_columns(review.table)) {
        warn_of_lesser_rights(review, column);
        if (!review.table.columns.contains("currency")) {
            warn_of_currency(review, column);
        }
        if (!review.table.columns.contains("seller")) {
            warn_of_seller(review, column);
        }
    }
    warn_of_heading(review);
    warn_of_quantities(review);
    warn_of_resales(review);
}

}  // namespace sanquan::imports
