// The rows of several parties, assets, sectors or deals at once, which one Filter cannot ask for. Pure.
#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "node/reports/journal/journal.h"

namespace sanquan::journal {

// A row is selected if it has any of these.
struct Selection {
    std::string party = {};  // named or paid
    std::set<std::string> assets = {};
    std::vector<Kind> kinds = {};
    // Their steps after the first. A row alone does not tell its deal, so all rows of those blocks are selected.
    std::set<std::string> deals = {};
    std::set<std::string> sectors = {};

    [[nodiscard]] bool selects(const Row& row) const {
        return !deals.empty() || assets.contains(row.asset) || sectors.contains(row.sector) ||
               std::ranges::count(kinds, row.kind) > 0 ||
               (!party.empty() && (row.names(party) || row.movement_of(party) != nullptr));
    }
};

// As Journal::walk, but it may leave out the rows that are not selected.
using SelectiveWalk =
    std::function<Status(const Selection& selection, const Filter& filter, const Visitor& visit)>;

}  // namespace sanquan::journal
