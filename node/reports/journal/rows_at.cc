#include "node/reports/journal/rows_at.h"

namespace sanquan::journal {

Result<std::vector<Row>> rows_at(const Journal& rows, const std::set<Place>& places) {
    std::vector<Row> found;
    Height read;
    for (const Place& place : places) {
        if (place.height == read) {
            continue;
        }
        read = place.height;
        SANQUAN_TRY(rows.walk({.from = read, .to = read}, [&](const Row& row) {
            if (places.contains(row.place)) {
                found.push_back(row);
            }
            return row.place < *places.rbegin();
        }));
    }
    return found;
}

}  // namespace sanquan::journal
