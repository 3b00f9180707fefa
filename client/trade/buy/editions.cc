#include "client/trade/buy/editions.h"

#include <utility>

#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "client/trade/buy/holding.h"

namespace sanquan::trade {
namespace {

std::string editions_target(const std::string& asset) {
    return "/v1/assets/" + client::percent_encode(asset) + "/editions";
}

Result<Edition> read_edition(const api::Edition& shown) {
    Edition edition;
    SANQUAN_TRY(read_record(shown.json(), edition.record));
    edition.state = find_code(shown.state()).value_or(Code::kBadAnswer);
    if (shown.has_included()) {
        edition.included = find_code(shown.included()).value_or(Code::kBadAnswer);
    }
    return edition;
}

}  // namespace

Result<EditionPage> load_editions(Buyer& buyer, const std::string& asset, const std::string& query,
                                  const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::EditionPage::read(buyer.ledger.get(
                           editions_target(asset) + '?' + query +
                           (grant.empty() ? "" : "&grant=" + client::percent_encode(grant)))));
    EditionPage page;
    for (const auto& shown : answer.editions()) {
        SANQUAN_TRY_ASSIGN(page.editions.emplace_back(), read_edition(shown));
    }
    page.series.is_live = answer.series().live();
    page.series.count = static_cast<std::uint32_t>(answer.count());
    page.series.revisions = static_cast<std::uint32_t>(answer.series().revisions());
    if (answer.series().overdue()) {
        page.series.overdue_since = TimeMs{answer.series().due_ms()};
    }
    page.series.time = time_of_answer(buyer, answer.stamp());
    page.next = static_cast<std::uint32_t>(answer.has_next_before() ? answer.next_before()
                                                                    : answer.next_after());
    return page;
}

Result<Edition> load_edition(Buyer& buyer, const std::string& asset, std::uint32_t number,
                             const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::EditionAnswer::read(buyer.ledger.get(
                           editions_target(asset) + '/' + std::to_string(number) +
                           (grant.empty() ? "" : "?grant=" + client::percent_encode(grant)))));
    return read_edition(answer.edition());
}

Result<SeriesHead> load_series_head(Buyer& buyer, const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const EditionPage page,
                       load_editions(buyer, asset, "limit=1&after=" + std::to_string(UINT32_MAX)));
    return page.series;
}

// A correction has a higher number than its original, so the search ends at the best original so far.
Result<std::optional<Edition>> find_newest_edition(Buyer& buyer, const std::string& asset,
                                                   const std::string& grant) {
    std::optional<Edition> best;
    std::string query = "newest=true&limit=10";
    for (std::uint32_t before = UINT32_MAX;;) {
        auto page = load_editions(buyer, asset, query, grant);
        if (!page) {
            const bool is_unknown = page.error().code == Code::kNotFound;
            return is_unknown ? Result<std::optional<Edition>>(best) : tl::unexpected(page.error());
        }
        for (Edition& edition : page->editions) {
            const bool is_offered = !edition.is_held_back() && edition.included == Code::kOk &&
                                    (!grant.empty() || edition.record.withdrawn_ms() == 0);
            if (is_offered && (!best || edition.record.original() > best->record.original())) {
                best = std::move(edition);
            }
        }
        if (page->next == 0 || page->next >= before ||
            (best && page->next <= best->record.original())) {
            return best;
        }
        before = page->next;
        query = "newest=true&limit=200&before=" + std::to_string(before);
    }
}

}  // namespace sanquan::trade
