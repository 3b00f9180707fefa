#include "client/cli/shell/title_search.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <tuple>
#include <utility>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kTitleHitsMax = 5'000;
constexpr std::size_t kSimilarTitlesMax = 5;
constexpr auto kTitleIndexWait = std::chrono::minutes(5);

class TitleSearch {
  public:
    TitleSearch(Context& context, client::LedgerClient& ledger, std::string caller,
                std::string title)
        : context_(context),
          ledger_(ledger),
          caller_(std::move(caller)),
          title_(std::move(title)) {}

    Result<TitleMatches> run(Titled kind) {
        SANQUAN_TRY(search(kind));
        return TitleMatches{take_best(), similar_};
    }

  private:
    enum class Rank : std::uint8_t { kPreferred, kOther, kEnded };

    Status search(Titled kind) {
        switch (kind) {
            case Titled::kListing:
            case Titled::kOwnListing:
            case Titled::kApprovedListing:
                return add_listings(kind);
            case Titled::kOrder:
                return add_orders();
            case Titled::kTender:
                return add_tenders();
            case Titled::kCase:
                SANQUAN_TRY(add_listings(kind));
                break;
            case Titled::kHeldAsset:
                SANQUAN_TRY(caller_.empty() ? Status() : add_holdings());
                break;
            case Titled::kOnApplication:
                SANQUAN_TRY(add_offered_on_application());
                break;
            case Titled::kAsset:
            case Titled::kOwnAsset:
                break;
        }
        SANQUAN_TRY(ranked_.empty() ? add_assets(kind) : Status());
        // A visitor sees data on application only in the shop, and an older node has none.
        if (ranked_.empty() && kind == Titled::kHeldAsset && caller_.empty()) {
            std::ignore = add_offered_on_application();
        }
        return {};
    }

    Status add_assets(Titled kind) {
        return read(
            by_words(api::ListAssets()), &api::AssetPage::assets, [&](const api::AssetEntry& hit) {
                if (!is_wanted(hit.title())) {
                    return;
                }
                const std::string status = hit.effective_status();
                std::vector<std::string> cells;
                Rank rank = Rank::kOther;
                for (const auto& owner : hit.asset().owners()) {
                    cells.push_back(context_.directory().organisation(owner.organisation()));
                    if (kind == Titled::kOwnAsset && owner.organisation() == caller_) {
                        rank = Rank::kPreferred;
                    }
                }
                cells.push_back(word_text(context_, status));
                const bool has_ended = status == "ASSET_CANCELLED" || status == "ASSET_REFUSED";
                add(has_ended && kind != Titled::kOrder ? Rank::kEnded : rank, hit.code(),
                    hit.title(), cells);
            });
    }

    // A successor's product often has the title of the former platform's.
    std::vector<std::string> holding_cells(const api::Holding& held) {
        std::vector<std::string> cells;
        const auto page =
            api::ListOrders().asset(held.asset()).get(ledger_).value_or(api::OrderPage());
        for (const api::ListedOrder& order : page.orders()) {
            if (order.buyer() == caller_) {
                cells.push_back(context_.directory().organisation(order.seller()));
                break;
            }
        }
        if (!held.running()) {
            cells.emplace_back(context_.say("the licence has ended", "许可已终止"));
        }
        return cells;
    }

    Status add_holdings() {
        const Status status =
            read(api::ListHoldings(), &api::HoldingPage::holdings, [&](const api::Holding& held) {
                if (is_equal(held.title())) {
                    add(Rank::kPreferred, held.asset(), held.title(), holding_cells(held));
                }
            });
        // Older nodes lack the route.
        return !status && status.error().code == Code::kNotFound ? Status() : status;
    }

    Status add_offered_on_application() {
        return read(by_words(api::ListOffers().way("application")), &api::OfferPage::datasets,
                    [&](const api::Provision& hit) {
                        if (is_equal(hit.title())) {
                            add(Rank::kPreferred, hit.asset(), hit.title(),
                                {context_.directory().organisation(hit.provider())});
                        }
                    });
    }

    // SECURITY: a paused or frozen listing keeps its rank. Otherwise a namesake would get its buyers meanwhile.
    [[nodiscard]] Rank rank_of(const api::Listing& listing, Titled kind) const {
        const std::string status = listing.status_text();
        if (status == "DELISTED" || status == "LISTING_REVOKED" ||
            listing.effective_status() == "LISTING_EXPIRED") {
            return Rank::kEnded;
        }
        const bool waits = status == "COMPLIANCE_CHECK";
        const bool is_preferred =
            (kind == Titled::kApprovedListing && !waits) ||
            (kind == Titled::kOwnListing && listing.seller() == caller_) ||
            (kind == Titled::kCase && waits && listing.terms().exchange() == caller_);
        return is_preferred ? Rank::kPreferred : Rank::kOther;
    }

    Status add_listings(Titled kind) {
        return read(
            by_words(api::ListListings()), &api::ListingPage::listings,
            [&](const api::Listing& hit) {
                const Rank rank = rank_of(hit, kind);
                if (!is_wanted(hit.about().title()) ||
                    (kind == Titled::kCase && rank != Rank::kPreferred)) {
                    return;
                }
                const auto terms = hit.terms();
                add(rank, hit.id(), hit.about().title(),
                    {context_.directory().organisation(hit.seller()),
                     visible(hit.about().plan().name()),
                     terms.has_price() ? value_text(context_, "price", terms.price().json()) : "",
                     number_cell("licence_term_ms", terms.licence_term_ms()),
                     word_text(context_, hit.effective_status())});
            });
    }

    Status add_orders() {
        SANQUAN_TRY(add_assets(Titled::kOrder));
        similar_.clear();
        const auto take = [&](const api::ListedOrder& order) {
            ranked_[Rank::kOther].push_back(make_match(
                order.id(), visible(title_),
                {context_.directory().organisation(order.seller()) + " → " +
                     context_.directory().organisation(order.buyer()),
                 order.has_price() ? value_text(context_, "price", order.price().json()) : "",
                 number_cell("placed_ms", order.placed_ms())}));
        };
        for (const TitleMatch& asset : take_best()) {
            SANQUAN_TRY(read(api::ListOrders().asset(asset.id), &api::OrderPage::orders, take));
        }
        return {};
    }

    // A tender that is held again usually keeps its title, and the running one is meant.
    Status add_tenders() {
        return read(api::ListTenders(), &api::TenderPage::tenders, [&](const api::Tender& hit) {
            using enum api::TenderStage;
            if (!is_wanted(hit.terms().title())) {
                return;
            }
            const Rank rank = hit.stage() == kAwarded ? Rank::kOther : Rank::kPreferred;
            add(hit.stage() == kCancelled ? Rank::kEnded : rank, hit.id(), hit.terms().title(),
                {context_.directory().organisation(hit.organiser()),
                 context_.directory().sector(hit.terms().sector()),
                 date_text({hit.opened_ms()}, context_.zone)});
        });
    }

    // A match is the only one only if the list was read to its end.
    template <typename List, typename Take>
    Status read(const api::Request& request, List list, const Take& take) {
        PageWalk walk{request.target(), kTitleHitsMax};
        Progress progress(context_, context_.say("waiting for the node's search index",
                                                 "正在等待节点建立搜索索引"));
        SANQUAN_TRY(ask_patiently([&] { return walk_pages(context_, ledger_, walk, list, take); },
                                  Patience(progress, kTitleIndexWait)));
        if (walk.cursor.empty()) {
            return {};
        }
        return fail(Code::kBadRequest,
                    context_.say("too many records match “{0}”; give the id instead",
                                 "与“{0}”匹配的记录过多；请改用编号", visible(title_)));
    }

    [[nodiscard]] api::Request by_words(api::Request request) const {
        request.require("q", title_);
        return request;
    }

    [[nodiscard]] bool is_equal(const api::Text& title) const {
        const auto same = [](unsigned char left, unsigned char right) {
            return std::tolower(left) == std::tolower(right);
        };
        return std::ranges::equal(title.en(), title_, same) ||
               std::ranges::equal(title.zh(), title_, same);
    }

    // Describing a hit may cost requests for names.
    [[nodiscard]] bool is_wanted(const api::Text& title) const {
        return is_equal(title) || (ranked_.empty() && similar_.size() < kSimilarTitlesMax);
    }

    [[nodiscard]] std::string number_cell(const char* field, std::uint64_t number) const {
        return value_text(context_, field, boost::json::string(std::to_string(number)));
    }

    static TitleMatch make_match(const std::string& id, const std::string& title,
                                 const std::vector<std::string>& cells) {
        TitleMatch match{id, visible(id) + "  “" + title + "”"};
        for (const std::string& cell : cells) {
            match.line.append(cell.empty() ? "" : "  ").append(cell);
        }
        return match;
    }

    void add(Rank rank, const std::string& id, const api::Text& title,
             const std::vector<std::string>& cells) {
        (is_equal(title) ? ranked_[rank] : similar_)
            .push_back(make_match(id, value_text(context_, "title", title.json()), cells));
    }

    std::vector<TitleMatch> take_best() {
        const auto all = std::exchange(ranked_, {});
        return all.empty() ? std::vector<TitleMatch>() : all.begin()->second;
    }

    Context& context_;
    client::LedgerClient& ledger_;
    std::string caller_;
    std::string title_;
    std::map<Rank, std::vector<TitleMatch>> ranked_;
    std::vector<TitleMatch> similar_;
};

}  // namespace

Result<TitleMatches> load_title_matches(Context& context, const std::string& as, Titled kind,
                                        const std::string& title) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    return TitleSearch(context, ledger, profile->organisation_id(as), title).run(kind);
}

}  // namespace sanquan::cli
