#include "client/inspect/scan/table_counts.h"

#include <algorithm>
#include <functional>

#include "client/inspect/scan/plain_form.h"

namespace sanquan::inspect {

void RepeatCounter::add(std::uint64_t hash) {
    const auto is_dropped = [this](std::uint64_t one) { return (one & (weight_ - 1)) != 0; };
    if (hashes_.size() == hashes_max_) {
        count();
        while (hashes_.size() > hashes_max_ / 4 * 3) {
            weight_ *= 2;
            std::erase_if(hashes_, is_dropped);
        }
    }
    if (!is_dropped(hash)) {
        hashes_.push_back(hash);
    }
}

std::uint64_t RepeatCounter::count() {
    const std::size_t before = hashes_.size();
    std::sort(hashes_.begin(), hashes_.end());
    hashes_.erase(std::unique(hashes_.begin(), hashes_.end()), hashes_.end());
    repeats_ += (before - hashes_.size()) * weight_;
    return repeats_;
}

void TableCounts::add_row(Cells cells) {
    ++rows;
    std::uint64_t hash = 0;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        const std::string_view cell = cells[i];
        hash = chain_hash(hash, std::hash<std::string_view>()(cell));
        if (!cell.empty()) {
            ColumnCounts& column = columns.at(i);
            const CellType type = type_of(cell);
            ++column.filled;
            if (column.type != CellType::kString) {
                column.type = common_type(
                    column.type, type == CellType::kString ? type_of(plain_form(cell)) : type);
            }
            column.identifiers.add(cell, type);
        }
    }
    repeats.add(hash);
}

}  // namespace sanquan::inspect
