#include "client/trade/publish/earlier_editions.h"

#include <algorithm>
#include <set>

#include "client/trade/first_edition.h"
#include "client/trade/publish/seller_ledger.h"

namespace sanquan::trade {

Result<StatedRows> load_stated_rows(Ledger& ledger, const std::string& asset,
                                    const EarlierEditions& recent) {
    EarlierEditions known = recent;
    if (recent.size() == kRecentEditionsMax) {
        SANQUAN_TRY_ASSIGN(const auto oldest, load_first_edition(ledger, asset));
        known.insert(known.end(), oldest.line.begin(), oldest.line.end());
    }
    StatedRows stated;
    std::uint64_t first = 0;
    for (const api::Edition& edition : known) {
        stated.parts[edition.number()] = {edition.original(), rows_in_note(edition.note())};
        if (edition.original() == 1 && edition.number() > first) {
            first = edition.number();
            stated.first_content = edition.content();
        }
    }
    stated.usual = inherit_rows(stated.parts);
    return stated;
}

Status load_editions_back_to(Ledger& ledger, const std::string& asset, const api::Series& series,
                             const std::string& date, EarlierEditions& recent) {
    const auto newest = std::ranges::find(recent, series.newest(), &api::Edition::number);
    if (recent.size() < kRecentEditionsMax || (newest != recent.end() && newest->date() <= date)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(recent, load_every_edition(ledger, asset, ""));
    std::ranges::reverse(recent);
    return {};
}

std::optional<api::Edition> find_edition_dated(const EarlierEditions& editions,
                                               const std::string& date) {
    std::set<std::uint64_t> originals;
    for (const api::Edition& edition : editions) {
        if (originals.insert(edition.original()).second && edition.date() == date) {
            return edition;
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::trade
