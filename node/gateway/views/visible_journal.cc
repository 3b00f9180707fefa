#include "node/gateway/views/visible_journal.h"

#include <algorithm>

#include "ledger/model/asset_code.h"
#include "node/gateway/views/asset_access.h"

namespace sanquan::node {
namespace {

constexpr double kJournalRowsPerToken = 4'096;
constexpr double kAssetLookUpsPerToken = 256;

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

// The shares of such a price follow from the terms of other parties' grants. An order's record shows its own split.
bool has_private_split(const journal::Row& row) {
    return (row.kind == journal::Kind::kSale || row.kind == journal::Kind::kPaidUse) &&
           std::ranges::any_of(row.movements, [&](const journal::Movement& one) {
               return !one.is_debit && one.party != row.seller;
           });
}

}  // namespace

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
    const auto [known, is_new] = assets_.try_emplace(asset);
    if (is_new) {
        known->second = sees_any_asset(now_, {asset}, viewer_);
    }
    return known->second;
}

bool VisibleJournal::sees(const journal::Row& row) const {
    using journal::Kind;
    const std::string& reader = viewer_.organisation;
    // The record of a use does not name the grantor.
    const bool is_use = row.kind == Kind::kUse || row.kind == Kind::kPaidUse;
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
    return (row.kind == Kind::kSettlement && row.movement_of(reader) != nullptr) ||
           oversees(row.asset) || std::ranges::any_of(row.sources, [&](const std::string& source) {
               return oversees(source);
           });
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
        // A draft is its parties' alone, and the records of orders and negotiations leave out the sender's reference.
        const bool is_request =
            row.kind == journal::Kind::kOrder || row.kind == journal::Kind::kNegotiation;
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
