#include "ledger/state/state_delta.h"

#include <algorithm>

namespace sanquan {

const IndexChange* StateDelta::find(ByteView key) const {
    const auto at = std::ranges::lower_bound(keys, key, {}, &IndexChange::key);
    return at != keys.end() && at->key == key ? &*at : nullptr;
}

ByteView StateDelta::bytes_at(std::uint64_t offset) const {
    if (offset < record_offset || offset - record_offset >= record.size()) {
        return {};
    }
    return ByteView(record).substr(offset - record_offset);
}

}  // namespace sanquan
