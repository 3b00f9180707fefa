#include "ledger/state/read_view.h"

#include <algorithm>
#include <array>

#include "ledger/base/limits.h"

namespace sanquan {

SharedValue ReadView::look_up(RecordKey key) const {
    std::array<char, limits::kStateKeyBytesMax> joined;
    const ByteView prefix = prefix_of(key.table);
    if (prefix.size() + key.id.size() > joined.size()) {
        return nullptr;
    }
    std::ranges::copy(key.id, std::ranges::copy(prefix, joined.data()).out);
    return share({joined.data(), prefix.size() + key.id.size()});
}

}  // namespace sanquan
