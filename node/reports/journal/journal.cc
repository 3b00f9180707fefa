#include "node/reports/journal/journal.h"

#include <algorithm>

namespace sanquan::journal {

bool Filter::matches(const Row& row) const {
    return row.place.height >= from && row.place.height <= to &&
           (!after || (descending ? row.place < *after : row.place > *after)) &&
           (kinds.empty() || std::ranges::find(kinds, row.kind) != kinds.end()) &&
           (party.empty() || row.names(party) || row.movement_of(party) != nullptr) &&
           (asset.empty() || row.asset == asset ||
            std::ranges::find(row.sources, asset) != row.sources.end()) &&
           (sector.empty() || row.sector == sector) &&
           (reference.empty() || row.reference == reference) && (!code || row.code == *code);
}

Status RowList::walk(const Filter& filter, const Visitor& visit) const {
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        const Row& row = rows_[filter.descending ? rows_.size() - 1 - i : i];
        if (filter.matches(row) && !visit(row)) {
            break;
        }
    }
    return {};
}

}  // namespace sanquan::journal
