#include "node/gateway/access/visible_journal.h"

#include <algorithm>

#include "ledger/model/asset_code.h"
#include "node/gateway/access/asset_access.h"

namespace sanquan::node {
namespace {

constexpr double kJournalRowsPerToken = 256;
constexpr double kAssetLookUpsPerToken = 256;
// So many reads of asset records cost about as much as a walk over the reader's own rows.
constexpr std::size_t kAssetLookUpsPerWalk = 20'000;

void hide_origin(journal::Row& row) {
    row.hides_origin = true;
    row.reference.clear();
    if (row.place.step > 0 || row.is_partial) {
        row.sender.clear();
        row.others.clear();
    }
}

// What remains is what the payee's balance and the asset's record tell: the record names a new owner.
void hide_deal(journal::Row& row) {
    row.is_partial = true;
    row.amount.reset();
    row.seller.clear();
    row.subject.clear();
    row.detail.clear();
    if (row.kind != journal::Kind::kSale) {
        row.buyer.clear();
    }
    hide_origin(row);
}

// Whether the row pays out an order's price or the rest of its deposit. Every payee can read those records.
bool pays_for_order(const journal::Row& row) {
    return row.settles_order() ||
           (row.kind == journal::Kind::kPaidUse && row.subject.starts_with("O-"));
}

// The shares of such a price follow from the terms of other parties' grants. An order's record shows its own split.
bool has_private_split(const journal::Row& row) {
    return (row.kind == journal::Kind::kSale || row.kind == journal::Kind::kShares ||
            row.kind == journal::Kind::kPaidUse) &&
           !pays_for_order(row) &&
           std::ranges::any_of(row.movements, [&](const journal::Movement& one) {
               return !one.is_debit && one.party != row.seller;
           });
}

}  // namespace

// An asset's record can name the reader only after a row of that asset has. If the walk fails, every record is read.
void VisibleJournal::collect_own_assets() const {
    std::unordered_set<std::string> assets;
    const Status walked =
        all_.walk({.to = now_.height, .party = viewer_.organisation}, [&](const journal::Row& row) {
            ++rows_;
            if (row.kind != journal::Kind::kRefusal) {
                assets.insert(row.asset);
            }
            return true;
        });
    if (walked) {
        own_assets_ = std::move(assets);
    }
}

bool VisibleJournal::oversees(const std::string& asset) const {
    if (asset.size() != kAssetCodeBytes) {
        return false;
    }
    const auto [sector, is_new_sector] = sectors_.try_emplace(std::string(sector_of(asset)));
    if (is_new_sector) {
        sector->second =
            has_role(now_, viewer_.organisation, wire::SECTOR_AUTHORITY, sector->first);
    }
    if (sector->second) {
        return true;
    }
    if (own_assets_ && !own_assets_->contains(asset)) {
        return false;
    }
    const auto [known, is_new] = assets_.try_emplace(asset);
    if (is_new) {
        known->second = sees_any_asset(now_, {asset}, viewer_);
        if (reading_ == Reading::kLong && assets_.size() == kAssetLookUpsPerWalk) {
            collect_own_assets();
        }
    }
    return known->second;
}

bool VisibleJournal::sees(const journal::Row& row) const {
    using journal::Kind;
    const std::string& reader = viewer_.organisation;
    // The record of a use does not name the grantor.
    const bool is_use =
        row.kind == Kind::kUse || (row.kind == Kind::kPaidUse && !pays_for_order(row));
    if (viewer_.sees_everything || row.sender == reader ||
        (row.names(reader) && !(is_use && row.seller == reader))) {
        return true;
    }
    if (row.kind == Kind::kProposal || row.kind == Kind::kVote) {
        return has_role(now_, reader, wire::LEADING_GROUP);
    }
    if (row.kind == Kind::kRefusal) {  // its asset may not exist
        return oversees(row.asset) && load_asset(now_, row.asset).has_value();
    }
    return (pays_for_order(row) && row.movement_of(reader) != nullptr) || oversees(row.asset) ||
           std::ranges::any_of(row.sources,
                               [&](const std::string& source) { return oversees(source); });
}

Status VisibleJournal::walk(const journal::Filter& filter, const journal::Visitor& visit) const {
    const std::string& reader = viewer_.organisation;
    return all_.walk(filter, [&](const journal::Row& row) {
        ++rows_;
        if (viewer_.sees_everything) {
            return visit(row);
        }
        const bool sees_deal = sees(row);
        if (!sees_deal && row.movement_of(reader) == nullptr) {
            return true;
        }
        // A draft is its parties' alone, and the records of orders, negotiations and refunds leave out the sender's reference.
        const bool is_request = row.kind == journal::Kind::kOrder ||
                                row.kind == journal::Kind::kNegotiation ||
                                row.operation == "refund_order";
        const bool hides_origin = (row.place.step > 0 && !row.names(reader)) ||
                                  (is_request && row.sender != reader && !oversees(row.asset));
        const bool hides_split = !sees_deal || has_private_split(row);
        if (!hides_origin && !hides_split) {
            return visit(row);
        }
        journal::Row shown = row;
        if (!sees_deal) {
            hide_deal(shown);
        } else if (hides_origin) {
            hide_origin(shown);
        }
        shown.hides_split =
            hides_split && std::erase_if(shown.movements, [&](const journal::Movement& one) {
                               return one.party != reader && !(sees_deal && one.is_debit);
                           }) > 0;
        // SECURITY: a filter must not confirm a guess at a hidden value.
        return !filter.matches(shown) || visit(shown);
    });
}

double VisibleJournal::work() const {
    return static_cast<double>(rows_) / kJournalRowsPerToken +
           static_cast<double>(assets_.size()) / kAssetLookUpsPerToken;
}

}  // namespace sanquan::node
