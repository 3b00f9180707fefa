#include "ledger/state/read_cache.h"

#include "ledger/base/limits.h"

namespace sanquan {

bool ReadCache::lacks(StateTable table) const {
    std::optional<bool>& is_empty = answers_.is_empty(table);
    if (!is_empty) [[unlikely]] {
        is_empty = table != StateTable::kNone && !parent_.may_hold(prefix_of(table));
    }
    return *is_empty;
}

SharedValue ReadCache::look_up(RecordKey key) const {
    if (lacks(key.table)) {
        return nullptr;
    }
    // Every order and sale has a reference, which no later block asks for. Carried along, those would crowd out records.
    KeptRecords& answers = key.table == StateTable::kReference ? own_ : answers_;
    const SharedValue* known = answers.find(key);
    return known != nullptr ? *known : ask_parent(key, answers);
}

[[gnu::noinline]] SharedValue ReadCache::ask_parent(RecordKey key, KeptRecords& answers) const {
    SharedValue answer = parent_.look_up(key);
    if (key.id.size() <= limits::kStateKeyBytesMax) {  // BOUND: a longer one comes from input
        answers.add(key, answer);
    }
    return answer;
}

}  // namespace sanquan
