#include "node/gateway/catalogue/shop_page.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/market_access.h"
#include "node/gateway/catalogue/search_page.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/assets/provision_view.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/listing_about.h"
#include "node/gateway/views/split_at.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: for one request, the listings that the rules find stopped, and the assets and frequencies that it names.
constexpr std::size_t kStoppedOffersMax = 100;
constexpr std::size_t kShopAssetsMax = 100;
constexpr std::size_t kShopFrequenciesMax = 100;
constexpr double kOffersPerToken = 20;

// A listing's score, time and id; the greatest comes first. A cursor joins them with "_", and leaves out a score of 0.
using ShopPlace = std::tuple<Amount, std::uint64_t, std::string>;

struct ShopQuestion {
    std::optional<std::string> way;
    std::optional<std::string> sector;
    std::optional<std::string> frequency;
    PriceRange prices;
    std::string currency;
    std::set<std::string> assets;       // empty: all
    std::optional<SearchResult> found;  // what ?q= matches
    ShopOrder order = ShopOrder::kNewest;
    std::optional<ShopPlace> before;
    std::size_t limit = 0;

    // A free trial would otherwise make the dearest product the cheapest.
    [[nodiscard]] bool can_compare(const ShopRow& row) const {
        return !row.is_trial && (row.price.is_zero() || row.currency == currency);
    }

    [[nodiscard]] bool fits_price(const ShopRow& row) const {
        return !prices.is_limited() || (can_compare(row) && prices.contains(row.price));
    }

    // A price that cannot be compared scores 0, and so comes last in both directions.
    [[nodiscard]] Amount score_of(const ShopRow& row, unsigned relevance) const {
        if (order == ShopOrder::kRelevance) {
            return Amount(relevance);
        }
        return can_compare(row) ? price_score(order, row.price) : Amount();
    }

    // The only assets that can match; nothing stands for all.
    [[nodiscard]] std::optional<std::vector<std::string>> candidates() const {
        if (!assets.empty()) {
            return std::vector<std::string>(assets.begin(), assets.end());
        }
        return found ? std::optional(found->codes) : std::nullopt;
    }

    // Nothing for an asset that is not asked for.
    [[nodiscard]] std::optional<unsigned> relevance_of(const std::string& asset) const {
        if (!assets.empty() && !assets.contains(asset)) {
            return std::nullopt;
        }
        if (!found) {
            return 0;
        }
        const auto code = std::ranges::lower_bound(found->codes, asset);
        if (code == found->codes.end() || *code != asset) {
            return std::nullopt;
        }
        const Relevance relevance =
            found->relevance[static_cast<std::size_t>(code - found->codes.begin())];
        return static_cast<unsigned>(Relevance::kNone) - static_cast<unsigned>(relevance);
    }
};

struct ShopMatches {
    // Those after the cursor that one request may read, with their ways.
    std::map<ShopPlace, std::string_view, std::greater<>> best;
    bool has_more = false;
    std::size_t total = 0;
    std::set<std::string> sectors;      // whatever ?sector= says
    std::set<std::string> frequencies;  // whatever ?frequency= says
    std::map<std::string_view, std::size_t> ways{{"sale", 0}, {"open", 0}, {"application", 0}};
};

Result<ShopPlace> read_shop_cursor(const std::string& cursor) {
    auto parts = split_at(cursor, '_');
    if (parts.size() == 2) {
        parts.insert(parts.begin(), "0");
    }
    if (parts.size() == 3 && (given_id('L')(parts[2]) || parse_asset_code(parts[2]))) {
        const auto score = Amount::parse(parts[0]);
        const auto time = parse_whole<std::uint64_t>(parts[1]);
        if (score && time) {
            return ShopPlace{*score, *time, parts[2]};
        }
    }
    return tl::unexpected(bad_cursor());
}

Result<std::optional<Amount>> read_shop_price(const Call& call, const std::string& name) {
    const auto written = call.parameter(name);
    if (!written) {
        return std::optional<Amount>();
    }
    const auto amount = Amount::parse(*written);
    if (!amount) {
        return fail(Code::kBadRequest, name + ": write a whole number of minor units");
    }
    return std::optional(*amount);
}

Result<ShopOrder> read_shop_order(const Call& call) {
    const std::string written = call.parameter("order").value_or("newest");
    for (const auto& [name, order] :
         {std::pair("newest", ShopOrder::kNewest), std::pair("relevance", ShopOrder::kRelevance),
          std::pair("cheapest", ShopOrder::kCheapest), std::pair("dearest", ShopOrder::kDearest)}) {
        if (written == name) {
            return order;
        }
    }
    return fail(Code::kBadRequest, "order: write newest, relevance, cheapest or dearest");
}

Result<ShopQuestion> read_shop_question(SearchIndex& index, const Call& call,
                                        const MaybeViewer& viewer) {
    ShopQuestion question;
    question.way = call.parameter("way");
    if (question.way && question.way != "all" && !ShopMatches().ways.contains(*question.way)) {
        return fail(Code::kBadRequest, "way: write sale, open, application or all");
    }
    question.sector = call.parameter("sector");
    question.frequency = call.parameter("frequency");
    question.currency = call.parameter("currency").value_or("CNY");
    SANQUAN_TRY_ASSIGN(question.prices.min, read_shop_price(call, "min_price"));
    SANQUAN_TRY_ASSIGN(question.prices.max, read_shop_price(call, "max_price"));
    SANQUAN_TRY_ASSIGN(question.limit, read_limit(call));
    if (const auto codes = call.parameter("asset")) {
        for (const std::string& code : split_at(*codes, ',')) {
            SANQUAN_TRY(parse_asset_code(code));
            question.assets.insert(code);
        }
        if (question.assets.empty() || question.assets.size() > kShopAssetsMax) {
            return fail(Code::kBadRequest, "asset: write 1 to 100 codes, with commas between them");
        }
    }
    if (const auto cursor = call.parameter("cursor")) {
        SANQUAN_TRY_ASSIGN(question.before, read_shop_cursor(*cursor));
    }
    SANQUAN_TRY_ASSIGN(question.order, read_shop_order(call));
    if (call.parameter("q")) {
        SANQUAN_TRY_ASSIGN(question.found, find_all_assets(index, call, viewer));
    }
    return question;
}

std::string_view shop_way_of(const ShopRow& row) { return row.way ? word_of(*row.way) : "sale"; }

// Counts offers that are like `row`, and returns whether they belong in the list.
bool count_shop_offers(const ShopQuestion& question, const ShopRow& row, std::size_t count,
                       ShopMatches& matches) {
    const bool fits_sector = !question.sector || *question.sector == row.sector;
    const bool fits_frequency = !question.frequency || *question.frequency == row.frequency;
    const std::string_view way = shop_way_of(row);
    matches.ways[way] += fits_sector && fits_frequency ? count : 0;
    if (question.way != "all" && question.way.value_or("sale") != way) {
        return false;
    }
    if (fits_frequency) {
        matches.sectors.insert(row.sector);
    }
    if (fits_sector && matches.frequencies.size() < kShopFrequenciesMax) {
        matches.frequencies.insert(row.frequency);
    }
    matches.total += fits_sector && fits_frequency ? count : 0;
    return fits_sector && fits_frequency;
}

// Drops the offer if it lies beyond what this request may read.
void keep_shop_offer(const ShopQuestion& question, const ShopPlaceView& place, const ShopRow& row,
                     ShopMatches& matches) {
    if (matches.best.size() == question.limit + kStoppedOffersMax) {
        matches.has_more = true;
        const auto last = std::prev(matches.best.end());
        if (place < ShopPlaceView(last->first)) {
            return;
        }
        matches.best.erase(last);
    }
    matches.best.emplace(ShopPlace(place), shop_way_of(row));
}

void match_shop_group(const ShopQuestion& question, const SortedOffers::Group& group,
                      ShopMatches& matches) {
    const ShopRow& sample = (*group.at(ShopOrder::kNewest).begin())->second;
    const bool can_compare = question.can_compare(sample);
    const std::size_t count =
        can_compare || !question.prices.is_limited() ? group.count(question.prices) : 0;
    if (count == 0 || !count_shop_offers(question, sample, count, matches)) {
        return;
    }
    const bool is_scored = question.order != ShopOrder::kRelevance && can_compare;
    const auto is_wanted = [&](const ShopPlaceView& place) {
        return !matches.has_more || place > ShopPlaceView(matches.best.rbegin()->first);
    };
    const auto keep = [&](const ShopPlaceView& place, const ShopRow& row) {
        keep_shop_offer(question, place, row, matches);
    };
    std::optional<ShopPlaceView> before;
    if (question.before) {
        before.emplace(*question.before);
    }
    group.visit(is_scored ? question.order : ShopOrder::kNewest, question.prices, before, is_wanted,
                keep);
}

Result<ShopMatches> match_offers(ShopIndex& index, const ShopQuestion& question, bool only_public) {
    ShopMatches matches;
    const auto note_groups = [&](const SortedOffers& offers) {
        for (const auto& group : offers.groups()) {
            match_shop_group(question, group.second, matches);
        }
    };
    const auto note = [&](const std::string& asset, const std::string& id, const ShopRow& row) {
        const auto relevance = question.relevance_of(asset);
        if (!relevance || !question.fits_price(row) ||
            !count_shop_offers(question, row, 1, matches)) {
            return;
        }
        const ShopPlaceView place(question.score_of(row, *relevance), row.created_ms, id);
        if (!question.before || place < ShopPlaceView(*question.before)) {
            keep_shop_offer(question, place, row, matches);
        }
    };
    const auto candidates = question.candidates();
    SANQUAN_TRY(candidates ? index.walk(only_public, note, question.way.has_value(), candidates)
                           : index.with_sorted(only_public, note_groups));
    return matches;
}

// Nothing if the listing cannot be ordered, or has been hidden during this request.
// SECURITY: an offer names neither the split nor a customer, whom a constraint could name.
std::optional<json::object> offer_json(const StateSnapshot& state, const Chain& chain,
                                       const std::string& id, const MaybeViewer& viewer,
                                       TimeMs clock, EffectiveStatus& effective) {
    const auto listing = contracts::load<wire::ListingRecord>(*state.view, keys::listing(id));
    if (!listing || (!viewer && !is_public_listing(state, *listing))) {
        return std::nullopt;
    }
    json::object standing;
    effective.add(state, *listing, standing);
    if (standing.at("effective_status") != json::value("LISTED")) {
        return std::nullopt;
    }
    const wire::CreateListing& terms = listing->terms();
    json::object offer{{"id", id},
                       {"asset", terms.asset()},
                       {"seller", listing->seller()},
                       {"sector", listing->sector()},
                       {"licence_term_ms", std::to_string(terms.licence_term_ms())},
                       {"exclusive", terms.exclusive()},
                       {"about", listing_about(state, chain, *listing, viewer, clock)}};
    if (terms.has_price()) {
        offer["price"] = to_json(terms.price());
    }
    if (const json::value* calls = standing.if_contains("calls")) {
        offer["calls"] = *calls;
    }
    return offer;
}

// Nothing if its file cannot be obtained, or it has been withdrawn during this request.
std::optional<json::object> shop_dataset_json(ProvisionView& provided, const std::string& code) {
    const auto provision = provided.find(code);
    if (!provision || !reports::is_in_shop(*provision)) {
        return std::nullopt;
    }
    json::object shown = provided.dataset(code, *provision);
    return shown.at("obtainable").as_bool() ? std::optional(std::move(shown)) : std::nullopt;
}

}  // namespace

Result<Answer> shop_page(const LedgerService& ledger, Indexes& indexes, const Call& call,
                         const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto question, read_shop_question(indexes.search(), call, viewer));
    SANQUAN_TRY_ASSIGN(auto matches, match_offers(indexes.shop(), question, !viewer));
    const StateSnapshot state = ledger.state();
    EffectiveStatus effective(ledger.chain(), viewer);
    ProvisionView provided(ledger, state, call, viewer);
    json::array offers;
    json::array datasets;
    json::array sequence;
    std::size_t read = 0;
    std::string cursor;
    for (const auto& [place, way] : matches.best) {
        const auto& [score, time, id] = place;
        if (sequence.size() == question.limit) {
            break;
        }
        ++read;
        cursor = score.is_zero() ? "" : score.to_string() + '_';
        cursor += std::to_string(time) + '_' + id;
        const bool is_sale = way == "sale";
        if (auto shown =
                is_sale ? offer_json(state, ledger.chain(), id, viewer, call.received, effective)
                        : shop_dataset_json(provided, id)) {
            (is_sale ? offers : datasets).emplace_back(*std::move(shown));
            sequence.emplace_back(id);
        } else {
            --matches.ways[way];
        }
    }
    const std::size_t stopped = read - sequence.size();
    json::object body;
    body["offers"] = std::move(offers);
    if (question.way) {
        body["datasets"] = std::move(datasets);
        body["sequence"] = std::move(sequence);
        body["ways"] = json::object(matches.ways.begin(), matches.ways.end());
    }
    body["total"] = matches.total - stopped;
    body["sectors"] = json::array(matches.sectors.begin(), matches.sectors.end());
    body["frequencies"] = json::array(matches.frequencies.begin(), matches.frequencies.end());
    if (matches.has_more || read < matches.best.size()) {
        body["next_cursor"] = cursor;
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = 1 + effective.work() + (static_cast<double>(read) / kOffersPerToken) +
                  (question.found ? question.found->work : 0);
    return answer;
}

}  // namespace sanquan::node
