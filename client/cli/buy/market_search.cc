// `sanquan market search`: finds the listings that can be bought now, and the data that is open or on application.
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <memory>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/buy/commands.h"
#include "client/cli/buy/offer_text.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/queries/provision_text.h"
#include "client/cli/queries/vat_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli::buy {
namespace {

constexpr auto kSearchIndexWait = std::chrono::minutes(5);
constexpr std::size_t kDescriptionBytesMax = 120;

struct MarketSearchFlags {
    std::vector<std::string> words;
    std::string sector;
    std::string way;
    std::string as;
    std::string cursor;
    unsigned limit = 20;
    bool all = false;
};

// Cuts between the characters of UTF-8.
std::string beginning_of(const std::string& text) {
    if (text.size() <= kDescriptionBytesMax) {
        return text;
    }
    std::size_t end = kDescriptionBytesMax;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) {
        --end;
    }
    return text.substr(0, end) + "…";
}

bool is_served(const api::Listing& listing) {
    return listing.about().has_service() &&
           (listing.has_calls() ||
            (listing.about().download() == "OK" && !listing.about().has_undeliverable()));
}

std::vector<std::string> listing_row(const Context& context, const api::Listing& listing) {
    const auto about = listing.about();
    const auto terms = listing.terms();
    const char* separator = context.say("; ", "；");
    std::string seller = value_text(context, "name", about.seller_name().json());
    if (!is_served(listing)) {
        seller += listing.has_calls() ? context.say(" (no service)", "（未提供服务）")
                                      : context.say(" (no download)", "（不可下载）");
    }
    std::string price = context.say("free", "免费");
    if (listing.has_calls()) {
        price = calls_price_words(context, listing);
    } else if (terms.has_price()) {
        price = value_text(context, "price", terms.price().json());
    } else if (about.has_first_fee()) {
        price = context.say("by the use", "按次付费");
    } else if (terms.mode() != api::AgreementMode::kAuthoriseMode) {
        price = context.say("by agreement", "协议约定");
    }
    std::string licence = value_text(context, "licence_term_ms",
                                     boost::json::string(std::to_string(terms.licence_term_ms())));
    for (const auto& constraint : terms.constraints()) {
        licence += separator + value_text(context, "constraints", constraint.json());
    }
    if (wire::Plan plan; about.has_plan() && read_record(about.plan().json(), plan)) {
        const std::string words = plan_text(context, plan);
        licence.append(words.empty() ? "" : separator).append(words);
    }
    if (const std::string period = about.series().frequency();
        !period.empty() && about.series().live()) {
        licence.append(separator).append(frequency_text(context, period));
    }
    if (about.sealed_required()) {
        licence.append(separator).append(context.say("sealed only", "仅限密封交付"));
    }
    return {visible(listing.id()),
            value_text(context, "title", about.title().json()),
            seller,
            price + vat_suffix(context, about),
            licence,
            beginning_of(value_text(context, "description", about.description().json()))};
}

struct MarketFilters {
    std::string words;
    std::string sector;
};

Result<MarketFilters> search_filters(Context& context, const MarketSearchFlags& flags) {
    SANQUAN_TRY_ASSIGN(const std::string sector, context.directory().sector_code(flags.sector));
    std::string words;
    for (const std::string& word : flags.words) {
        words += word + ' ';
    }
    return MarketFilters{words, sector};
}

// Returns how many datasets it has shown.
Result<std::size_t> search_provided(Context& context, client::LedgerClient& ledger,
                                    const MarketSearchFlags& flags, const MarketFilters& filters,
                                    const std::string& way) {
    const std::string target = api::ListOffers()
                                   .order("relevance")
                                   .way(way)
                                   .q(filters.words)
                                   .sector(filters.sector)
                                   .target();
    PageWalk walk{target, flags.all ? SIZE_MAX : flags.limit, flags.cursor};
    std::vector<api::Provision> datasets;
    const auto take = [&](const api::Provision& dataset) { datasets.push_back(dataset); };
    {
        Progress progress(context, context.say("waiting for the node's search index",
                                               "正在等待节点建立搜索索引"));
        SANQUAN_TRY(ask_patiently(
            [&] { return walk_pages(context, ledger, walk, &api::OfferPage::datasets, take); },
            Patience(progress, kSearchIndexWait)));
    }
    if (datasets.empty()) {
        return walk.found;
    }
    // Scripts take every line of --json for a listing, unless they name a way.
    if (context.json && flags.way.empty()) {
        std::cerr << context.say("Free datasets match too; add --way {0} to list them.\n",
                                 "另有符合条件的免费数据集；加上 --way {0} 可列出。\n", way);
        return walk.found;
    }
    if (context.json) {
        for (const api::Provision& dataset : datasets) {
            show(context, dataset.json(), "");
        }
    } else {
        std::cout << provisions_table(context, datasets) << std::flush;
        std::cerr << obtain_line(context, datasets.front(), flags.as);
    }
    if (!walk.cursor.empty()) {
        std::cerr << context.say("For more, add --way {0} --cursor {1}, or --all.\n",
                                 "查看更多请加 --way {0} --cursor {1}，或 --all。\n", way,
                                 shell_word(walk.cursor));
    }
    return walk.found;
}

Status search_listings(Context& context, client::LedgerClient& ledger,
                       const MarketSearchFlags& flags, const MarketFilters& filters,
                       bool has_shown_datasets) {
    const std::string target = api::ListListings()
                                   .open(true)
                                   .q(filters.words)
                                   .sector(filters.sector)
                                   .details(flags.words.empty())
                                   .target();
    PageWalk walk{target, flags.all ? SIZE_MAX : flags.limit, flags.cursor};
    std::vector<std::vector<std::string>> rows{
        {context.say("listing", "挂牌编号"), context.say("title", "名称"),
         context.say("seller", "卖方"), context.say("price", "价格"),
         context.say("licence", "许可"), context.say("description", "描述")}};
    bool can_buy = false;
    bool are_series = true;
    std::string to_call;
    const auto take = [&](const api::Listing& listing) {
        can_buy = can_buy || (is_served(listing) && !listing.has_calls());
        are_series = are_series && listing.about().plan().subscription();
        if (to_call.empty() && is_served(listing) && listing.has_calls()) {
            to_call = call_command(context, listing, flags.as.empty() ? "ORG" : flags.as);
        }
        if (context.json) {
            show(context, listing.json(), "");
        } else {
            rows.push_back(listing_row(context, listing));
        }
    };
    {
        Progress progress(context, context.say("waiting for the node's search index",
                                               "正在等待节点建立搜索索引"));
        SANQUAN_TRY(ask_patiently(
            [&] { return walk_pages(context, ledger, walk, &api::ListingPage::listings, take); },
            Patience(progress, kSearchIndexWait)));
    }
    if (!context.json && walk.found == 0 && !has_shown_datasets) {
        std::cout << context.say("Nothing on sale matches.\n", "没有符合条件的在售挂牌。\n");
    } else if (!context.json && walk.found != 0) {
        std::cout << table(context, rows) << std::flush;
    }
    if (!context.json && can_buy) {
        std::cerr << context.say(
            "To buy: sanquan buy {0} -o {2}{1}\n", "购买：sanquan buy {0} -o {2}{1}\n",
            rows.size() == 2 ? rows[1][0] : context.say("LISTING", "挂牌编号"),
            flag_with("as", flags.as.empty() ? "ORG" : flags.as),
            are_series ? context.say("FOLDER/", "目录/") : context.say("FILE", "文件名"));
    }
    if (!context.json && !to_call.empty()) {
        std::cerr << context.say("To call an API: {0}\n", "调用接口：{0}\n", to_call);
    }
    if (!context.json && flags.as.empty()) {
        std::cerr << context.say("Add --as ORG to include non-public assets.\n",
                                 "加上 --as 机构，可搜索未公开的资产。\n");
    }
    std::cerr << (walk.cursor.empty() ? "" : more_pages_line(context, walk.cursor));
    return {};
}

Status search_market(Context& context, const MarketSearchFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const MarketFilters filters, search_filters(context, flags));
    if (!flags.way.empty() && flags.way != "sale") {
        SANQUAN_TRY_ASSIGN(const std::size_t found,
                           search_provided(context, ledger, flags, filters, flags.way));
        if (found == 0 && !context.json) {
            std::cout << context.say("No dataset matches.\n", "没有符合条件的数据集。\n");
        }
        return {};
    }
    bool has_shown = false;
    if (flags.way.empty() && flags.cursor.empty()) {
        for (const char* way : {"open", "application"}) {
            const auto found = search_provided(context, ledger, flags, filters, way);
            // An older node knows no ways, or no shop. The listings report a wrong question again.
            if (!found && found.error().code != Code::kBadRequest &&
                found.error().code != Code::kNotFound) {
                return tl::unexpected(found.error());
            }
            if (found && *found != 0 && !context.json) {
                has_shown = true;
                std::cout << '\n';
            }
        }
    }
    return search_listings(context, ledger, flags, filters, has_shown);
}

}  // namespace

void add_market_search(Subcommand& market, Context& context) {
    const auto flags = std::make_shared<MarketSearchFlags>();
    auto* command = market.add_command(
        "search", "Find products and open data, by words in Chinese or English",
        "按中英文关键词搜索在售产品和开放数据",
        "sanquan market search rain\n  sanquan market search 降雨 --sector Tourism");
    command->add_options({
        {"words", &flags->words, "Words that must all occur", "须全部出现的关键词"},
        {"--sector", &flags->sector, "Only this sector (code or name)", "仅该行业（代码或名称）"},
        {"--way", &flags->way, "Only what is for sale, open, or on application",
         "仅在售（sale）、无条件开放（open）或有条件开放（application）的数据",
         one_of_words({"sale", "open", "application"})},
        {"--as", &flags->as, "Organisation to query as", "查询方机构"},
        {"--limit", &flags->limit, "Records per page", "每页记录数", from_to(1, 500)},
        {"--cursor", &flags->cursor, "Continue from the previous page", "从上一页结束处继续"},
        {"--all", &flags->all, "Fetch all pages", "获取所有页"},
    });
    on_call(command, context, [&context, flags] { return search_market(context, *flags); });
}

}  // namespace sanquan::cli::buy
