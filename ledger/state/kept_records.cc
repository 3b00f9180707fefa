#include "ledger/state/kept_records.h"

#include <utility>

namespace sanquan {
namespace {

std::size_t size_of_value(const SharedValue& value) { return value ? value->bytes().size() : 0; }

}  // namespace

void KeptRecords::count(StateTable table, const SharedValue& gone, const SharedValue& come) {
    const std::size_t growth =
        size_of_value(come) - size_of_value(gone);  // it may wrap, as the sums do
    table_bytes_[number_of(table)] += growth;
    bytes_ += growth;
}

void KeptRecords::add(RecordKey key, SharedValue value) {
    make_room();
    ++records_;
    count(key.table, nullptr, value);
    values_[key] = std::move(value);
}

void KeptRecords::update(RecordKey key, SharedValue value) {
    is_empty(key.table) = false;
    if (SharedValue* kept = values_.find(key)) {
        count(key.table, *kept, value);
        *kept = std::move(value);
        make_room();
    }
}

// New orders and grants never stop coming. They crowd out their own kind, and not the parties' records.
void KeptRecords::make_room() {
    while (bytes_ >= kBytesMax || records_ > records_max_) {
        const auto load = [&](StateTable table) {
            return bytes_ >= kBytesMax ? table_bytes_[number_of(table)] : values_.size(table);
        };
        StateTable largest = StateTable::kNone;
        for (std::size_t number = 0; number < kStateTables; ++number) {
            const auto table = static_cast<StateTable>(number);
            largest = load(table) > load(largest) ? table : largest;
        }
        records_ -= values_.size(largest);
        bytes_ -= std::exchange(table_bytes_[number_of(largest)], 0);
        values_.clear(largest);
    }
}

void KeptRecords::clear() { *this = KeptRecords(records_max_); }

}  // namespace sanquan
