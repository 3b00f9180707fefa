// The report of the most unusual pairs of seller and buyer, with their reasons.
#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/reports/deals/deals.h"
#include "node/reports/deals/ranking.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::uint64_t kPairsShown = 20;
// BOUND: the work and the memory of one request, whatever the ledger's size.
constexpr std::size_t kRankedDealsMax = 20'000;
constexpr std::size_t kRowsOfPairMax = 100;

// Each # takes the next value.
Cell reason_with(std::string english, std::string chinese, const std::vector<Cell>& values) {
    for (const Cell& value : values) {
        english.replace(english.find('#'), 1, value.text);
        chinese.replace(chinese.find('#'), 1, value.text);
    }
    return {std::move(english), std::move(chinese)};
}

Cell rounded_quotient(deals::Sum dividend, deals::Sum divisor) {
    return accounting::magnitude_of((dividend + (divisor / 2)) / std::max<deals::Sum>(divisor, 1));
}

// Rounding must not turn a part into nothing or into the whole.
Cell rounded_percent(deals::Sum part, deals::Sum whole) {
    if (part > 0 && part * deals::kWholePercent < whole) {
        return std::string("<1");
    }
    if (part < whole && (whole - part) * deals::kWholePercent < whole) {
        return std::string(">99");
    }
    return rounded_quotient(part * deals::kWholePercent, whole);
}

deals::Sum usual_price_of(const deals::RankReason& reason) {
    return reason.kind == deals::RankReason::Kind::kAssetPrice ? reason.example->asset_price
                                                               : reason.example->sector_price;
}

Cell price_reason(const deals::RankReason& reason) {
    constexpr deals::Sum kFactorMin = 5;  // a smaller one reads better as a percentage
    const deals::Sum price = reason.example->deal->agreed;
    const deals::Sum usual = usual_price_of(reason);
    const bool is_of_asset = reason.kind == deals::RankReason::Kind::kAssetPrice;
    if (price >= kFactorMin * usual) {
        const Cell factor = rounded_quotient(price, usual);
        return is_of_asset ? reason_with("One price was # times the asset's usual price.",
                                         "一笔成交价为该资产通常价格的 # 倍。", {factor})
                           : reason_with("One price was # times that of comparable assets.",
                                         "一笔成交价为同类资产价格的 # 倍。", {factor});
    }
    const Cell share = rounded_percent(price, usual);
    return is_of_asset ? reason_with("One price was #% of the asset's usual price.",
                                     "一笔成交价为该资产通常价格的 #%。", {share})
                       : reason_with("One price was #% of that of comparable assets.",
                                     "一笔成交价为同类资产价格的 #%。", {share});
}

Cell pair_reason(const deals::RankReason& reason, const deals::Business& business) {
    using enum deals::RankReason::Kind;
    switch (reason.kind) {
        case kRefunds:
            return reason_with("The buyer got back #% of what it paid.",
                               "买方所付款项的 #% 已退回。",
                               {rounded_percent(business.returned, business.paid)});
        case kSellersRefunds:
            return reason_with("Of the seller's # deals with all buyers, # had a refund.",
                               "卖方与各买方的 # 笔交易中，# 笔有退款。",
                               {reason.among, reason.count});
        case kBuyersRefunds:
            return reason_with("Of the buyer's # deals with all sellers, # had a refund.",
                               "买方与各卖方的 # 笔交易中，# 笔有退款。",
                               {reason.among, reason.count});
        case kRepeats:
            return reason_with("Of their # deals, # repeated a recent purchase.",
                               "双方 # 笔交易中，# 笔为短期内重复购买。",
                               {reason.among, reason.count});
        case kManyDeals:
            return reason_with("They made # deals, more than nearly all other pairs.",
                               "双方成交 # 笔，多于绝大多数买卖双方。", {reason.count});
        case kAssetPrice:
        case kSectorPrice:
            break;
    }
    return price_reason(reason);
}

// The example's rows come first, then the newest deals, with the unusual ones before the others.
std::string rows_of_pair(const deals::Business& business, const deals::Purchase* example) {
    auto purchases = business.purchases;
    std::ranges::sort(purchases, std::greater<>(), [&](const deals::Purchase* one) {
        return std::tuple(one == example,
                          one->refunded_percent + one->repetition + one->asset_distance > 0, one);
    });
    std::set<journal::Place> places;
    for (const deals::Purchase* one : purchases) {
        for (const deals::Step& step : one->deal->steps) {
            if (places.size() < kRowsOfPairMax) {
                places.insert(step.place);
            }
        }
    }
    std::string ids;
    for (const journal::Place& place : places) {
        ids.append(ids.empty() ? "" : " ").append(journal::id_of(place));
    }
    return ids;
}

std::vector<Cell> pair_row(std::uint64_t rank, const deals::RankedPair& pair) {
    using accounting::magnitude_of;
    const deals::Business& business = pair.business;
    std::array reasons{pair.refunds, pair.repeats, pair.price};
    std::ranges::sort(
        reasons, {}, [](const deals::RankReason& one) { return std::pair(-one.points, one.kind); });
    Cell sentence;
    for (const deals::RankReason& reason : reasons) {
        if (reason.points > 0) {
            const Cell one = pair_reason(reason, business);
            sentence.text.append(sentence.text.empty() ? "" : " ").append(one.text);
            sentence.zh += one.zh;
        }
    }
    const bool has_price = pair.price.points > 0;
    const deals::Purchase* example = (has_price ? pair.price : reasons.front()).example;
    const deals::Deal& deal = *example->deal;
    return {rank,
            hundredths(static_cast<std::uint64_t>(pair.points())),
            deal.seller,
            deal.buyer,
            sentence,
            std::uint64_t{business.purchases.size()},
            business.repeats,
            deal.currency,
            magnitude_of(business.paid),
            magnitude_of(business.returned),
            deal.asset,
            has_price ? Cell(magnitude_of(deal.agreed)) : Cell(),
            has_price ? Cell(magnitude_of(usual_price_of(pair.price))) : Cell(),
            rows_of_pair(business, example)};
}

bool is_pair_wanted(const deals::RankedPair& pair, const Options& options) {
    return std::ranges::any_of(pair.business.purchases, [&](const deals::Purchase* one) {
        const deals::Deal& deal = *one->deal;
        return (options.party.empty() || options.party == deal.seller ||
                options.party == deal.buyer) &&
               (options.asset.empty() || options.asset == deal.asset) &&
               (options.currency.empty() || options.currency == deal.currency);
    });
}

// SECURITY: a rank would warn its suspect. A sector authority's ranking rests on its own sectors alone.
Result<std::set<std::string>> ranked_sectors(const Source& source) {
    constexpr std::string_view kPrefix = "sector/";
    std::set<std::string> sectors;
    if (source.reader.sees_everything) {
        return sectors;
    }
    SANQUAN_TRY(source.scan(kPrefix, [&](const Bytes& key, const Bytes& /*value*/) {
        if (const std::string sector = key.substr(kPrefix.size()); source.reader.oversees(sector)) {
            sectors.insert(sector);
        }
    }));
    if (sectors.empty()) {
        return fail(Code::kForbidden, "only auditors and authorities see alerts");
    }
    return sectors;
}

Result<Height> first_ranked_height(const Source& source, const Options& options) {
    Height first = source.from;
    std::size_t count = 0;
    const journal::Filter newest{.from = source.from,
                                 .to = source.context.height,
                                 .kinds = {journal::Kind::kOrder, journal::Kind::kSale},
                                 .sector = options.sector,
                                 .descending = true};
    SANQUAN_TRY(source.rows.walk(newest, [&](const journal::Row& row) {
        if (++count > kRankedDealsMax) {
            first = row.place.height;
        }
        return count <= kRankedDealsMax;
    }));
    return first;
}

}  // namespace

Result<Tables> pairs(const Source& source, const Options& options) {
    SANQUAN_TRY_ASSIGN(const auto sectors, ranked_sectors(source));
    Source newest = source;
    SANQUAN_TRY_ASSIGN(newest.from, first_ranked_height(source, options));
    SANQUAN_TRY_ASSIGN(auto found, deals::find_deals(newest, {.sector = options.sector,
                                                              .detail = deals::Detail::kPayments}));
    std::erase_if(found, [&](const deals::Deal& deal) {
        return !source.reader.sees_everything && !sectors.contains(deal.sector);
    });
    const auto purchases = deals::measure_purchases(source.state, found);

    Table table{"pairs",
                "异常交易关系排名",
                {{"rank", "名次", kNumber},
                 {"score", "异常分值", kNumber},
                 {"seller", "卖方", kParty},
                 {"buyer", "买方", kParty},
                 {"sentence", "原因"},
                 {"deals", "交易笔数", kNumber},
                 {"repeats", "重复购买笔数", kNumber},
                 {"currency", "币种"},
                 {"paid", "已付", kMoney},
                 {"returned", "已退回", kMoney},
                 {"asset", "资产"},
                 {"price", "成交价", kMoney},
                 {"usual_price", "通常价格", kMoney},
                 {"rows", "流水号", kList}}};
    std::uint64_t rank = 0;
    for (const deals::RankedPair& pair : deals::rank_pairs(purchases)) {
        ++rank;
        if (table.rows.size() < options.top.value_or(kPairsShown) &&
            is_pair_wanted(pair, options)) {
            table.rows.push_back(pair_row(rank, pair));
        }
    }
    Tables made{std::move(table)};
    if (newest.from > source.from) {
        made.emplace_back(scope_note()).rows = {{reason_with(
            "The ranking covers the period's newest 20,000 deals, from block #. To rank older "
            "ones, end the period earlier.",
            "排名仅涵盖该时段最近 20,000 笔交易（自区块 # "
            "起）。如需查看更早的交易，请提前时段的终点。",
            {newest.from})}};
    }
    return made;
}

}  // namespace sanquan::reports
