#include "ledger/state/read_cache.h"

#include "ledger/state/spread.h"

namespace sanquan {

SharedValue ReadCache::share(ByteView key) const {
    const ByteView table = key.substr(0, key.find('/') + 1);  // empty for a key without a slash
    const std::uint32_t table_number = tables_.find(table);
    if (table_number != KeyNumbers::kAbsent && is_empty_[table_number]) {
        return nullptr;
    }
    const auto hash = static_cast<std::uint32_t>(spread(key));
    const std::size_t place = hash % kAbsentKeys;
    if (absent_hashes_[place] == hash && absent_[place] == key) {
        return nullptr;
    }
    if (const SharedValue* known = answers_.find(key, hash)) {
        return *known;
    }
    SharedValue answer = parent_.share(key);
    if (answer) {
        answers_.add(key, answer);
        return answer;
    }
    if (table_number == KeyNumbers::kAbsent) {
        note_table(table);
    }
    absent_hashes_[place] = hash;
    absent_[place] = key;
    return nullptr;
}

void ReadCache::note_table(ByteView table) const {
    constexpr std::size_t kTablesMax = 256;  // BOUND: far more than the state has
    if (!table.empty() && is_empty_.size() < kTablesMax) {
        tables_.add(table);
        is_empty_.push_back(!parent_.may_hold(table));
    }
}

}  // namespace sanquan
