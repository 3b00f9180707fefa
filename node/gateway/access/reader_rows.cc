#include "node/gateway/access/reader_rows.h"

#include <string>
#include <vector>

#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/index/state_range.h"

namespace sanquan::node {

std::set<std::string> ReaderRows::overseen_sectors() const {
    constexpr std::size_t kSectorCodes = std::size_t{36} * 36 * 36;
    const Bytes roles = keys::role(viewer_.organisation, wire::SECTOR_AUTHORITY) + '/';
    const StateRange held = read_range(ledger_, roles, {}, kSectorCodes);
    std::set<std::string> sectors;
    for (const auto& [key, value] : held.records) {
        if (std::string sector = key.substr(roles.size());
            has_role(now_, viewer_.organisation, wire::SECTOR_AUTHORITY, sector)) {
            sectors.insert(std::move(sector));
        }
    }
    return sectors;
}

Result<const journal::Selection*> ReaderRows::selection() const {
    using journal::Kind;
    if (!is_loaded_ && !viewer_.sees_everything) {
        const std::set<std::string> sectors = overseen_sectors();
        const auto is_own = [&](const std::string& asset) {
            return sees_any_asset(now_, {asset}, viewer_);
        };
        SANQUAN_TRY_ASSIGN(Interests assets,
                           index_.interests_of(viewer_.organisation, now_.height, is_own, sectors));
        // The rare counter-entries name no asset.
        std::vector kinds{Kind::kCounterEntry};
        if (has_role(now_, viewer_.organisation, wire::LEADING_GROUP)) {
            kinds = {Kind::kCounterEntry, Kind::kProposal, Kind::kVote};
        }
        if (assets) {
            selection_ = {viewer_.organisation, *std::move(assets), std::move(kinds), {}, sectors};
        }
    }
    is_loaded_ = true;
    return selection_ ? &*selection_ : nullptr;
}

// The way from an asset to a product that the reader has bought leads through strangers' derivations.
bool ReaderRows::needs_selection(const journal::Filter& filter) const {
    using journal::Kind;
    return !viewer_.sees_everything && filter.from <= filter.to &&
           filter.party != viewer_.organisation && filter.reference.empty() &&
           filter.kinds != std::vector{Kind::kCounterEntry} &&
           (filter.asset.empty() || (filter.kinds != std::vector{Kind::kDerivation} &&
                                     !sees_any_asset(now_, {filter.asset}, viewer_)));
}

Status ReaderRows::walk(const journal::Filter& filter, const journal::Visitor& visit) const {
    if (!needs_selection(filter)) {
        return index_.walk(filter, visit);
    }
    SANQUAN_TRY_ASSIGN(const journal::Selection* own, selection());
    return index_.walk_selected(
        own != nullptr && own->assets.contains(filter.asset) ? nullptr : own, filter, visit);
}

}  // namespace sanquan::node
