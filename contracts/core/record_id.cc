#include "contracts/core/record_id.h"

#include <algorithm>
#include <array>

#include "ledger/base/limits.h"

namespace sanquan::contracts {

SharedValue look_up(const ReadView& view, StateTable table, std::initializer_list<IdPart> parts) {
    std::array<char, limits::kStateKeyBytesMax> id;
    std::size_t end = 0;  // after the slash that follows each part
    for (const IdPart& part : parts) {
        const std::size_t size = part.bytes.size() * (part.is_hex ? 2 : 1);
        if (size >= id.size() - end) {
            return nullptr;
        }
        if (part.is_hex) {
            write_hex(part.bytes, &id[end]);
        } else {
            std::ranges::copy(part.bytes, &id[end]);
        }
        end += size;
        id[end++] = '/';
    }
    return view.look_up({table, {id.data(), end - 1}});
}

}  // namespace sanquan::contracts
