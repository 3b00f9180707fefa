#include "client/trade/buy/editions.h"

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/buy/holding.h"

namespace sanquan::trade {
namespace {

Result<Edition> read_edition(const api::Edition& shown) {
    Edition edition;
    SANQUAN_TRY(read_record(shown.json(), edition.record));
    edition.state = find_code(shown.state()).value_or(Code::kBadAnswer);
    edition.dated_ms = shown.dated_ms();
    if (shown.has_included()) {
        edition.included = find_code(shown.included()).value_or(Code::kBadAnswer);
    }
    return edition;
}

bool is_newer_edition(const Edition& one, const Edition& other) {
    return std::pair(one.dated_ms, one.record.original()) >
           std::pair(other.dated_ms, other.record.original());
}

}  // namespace

Result<EditionPage> load_editions(Buyer& buyer, api::ListEditions request) {
    SANQUAN_TRY_ASSIGN(const auto answer, request.get(buyer.ledger));
    EditionPage page;
    for (const auto& shown : answer.editions()) {
        SANQUAN_TRY_ASSIGN(page.editions.emplace_back(), read_edition(shown));
    }
    page.series.is_live = answer.series().live();
    page.series.count = static_cast<std::uint32_t>(answer.count());
    page.series.revisions = static_cast<std::uint32_t>(answer.series().revisions());
    page.series.period_ms = answer.series().period_ms();
    page.series.months = answer.series().calendar().months();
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
                       api::GetEdition(asset, number).grant(grant).get(buyer.ledger));
    return read_edition(answer.edition());
}

Result<std::optional<Edition>> find_edition_with(Buyer& buyer, const std::string& asset,
                                                 const Bytes& content, EditionSearch& search) {
    while (!search.seen.contains(content)) {
        if (search.before == 0) {
            return std::nullopt;
        }
        auto request = api::ListEditions(asset).newest(true).limit(200);
        if (search.before != UINT32_MAX) {
            request.before(search.before);
        }
        SANQUAN_TRY_ASSIGN(const auto page, load_editions(buyer, request));
        for (const Edition& edition : page.editions) {
            search.seen.emplace(edition.record.content(), edition);
        }
        search.before = page.next < search.before ? page.next : 0;
    }
    return search.seen.at(content);
}

Result<SeriesHead> load_series_head(Buyer& buyer, const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const EditionPage page,
                       load_editions(buyer, api::ListEditions(asset).limit(1).after(UINT32_MAX)));
    return page.series;
}

// A correction has a higher number than its original, and nothing counts as later than its recording. So the search ends
// once it has passed the best original so far, and the editions that were recorded after its date.
Result<std::optional<Edition>> find_newest_edition(Buyer& buyer, const std::string& asset,
                                                   const std::string& grant) {
    std::optional<Edition> best;
    auto request = api::ListEditions(asset).newest(true).limit(10);
    for (std::uint32_t before = UINT32_MAX;;) {
        auto page = load_editions(buyer, request.grant(grant));
        if (!page) {
            const bool is_unknown = page.error().code == Code::kNotFound;
            return is_unknown ? Result<std::optional<Edition>>(best) : tl::unexpected(page.error());
        }
        for (const Edition& edition : page->editions) {
            const bool is_offered = !edition.is_held_back() && edition.included == Code::kOk &&
                                    (!grant.empty() || edition.record.withdrawn_ms() == 0);
            if (is_offered && (!best || is_newer_edition(edition, *best))) {
                best = edition;
            }
        }
        if (page->next == 0 || page->next >= before || page->editions.empty() ||
            (best && page->next <= best->record.original() &&
             (best->dated_ms == 0 ||
              page->editions.back().record.recorded_ms() <= best->dated_ms))) {
            return best;
        }
        before = page->next;
        request.limit(200).before(before);
    }
}

}  // namespace sanquan::trade
