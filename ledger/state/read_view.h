// ReadView: the state as contracts see it, a function from keys to values.
//
// Keys are 1 to limits::kStateKeyBytesMax bytes, ordered as unsigned bytes; values at most
// limits::kStateValueBytesMax. Implementations: Overlay (writes of a block in progress),
// StateVersion (a block's result), and fakes in tests.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "ledger/base/bytes.h"
#include "ledger/model/state_table.h"
#include "ledger/state/state_value.h"

namespace sanquan {

// What a block writes: key to new value, or to nothing when the key is deleted.
using StateWrites = std::map<Bytes, std::optional<Bytes>, std::less<>>;

class ReadView {
  public:
    ReadView() = default;
    ReadView(const ReadView&) = default;
    ReadView& operator=(const ReadView&) = default;
    virtual ~ReadView() = default;

    // The value of `key`, or nothing when the key is absent.
    [[nodiscard]] virtual std::optional<Bytes> get(ByteView key) const = 0;
    // The same without a copy, in views that keep their values.
    [[nodiscard]] virtual SharedValue share(ByteView key) const { return value_from(get(key)); }
    // The same for a key that is split already. One that would be too long names nothing.
    [[nodiscard]] virtual SharedValue look_up(RecordKey key) const;
    // True only if the table has no key. It is cheap enough to ask before a key is made, so most views say false.
    [[nodiscard]] virtual bool lacks(StateTable /*table*/) const { return false; }
    // False only if no key begins with `prefix`. A view that cannot tell says true.
    [[nodiscard]] virtual bool may_hold(ByteView /*prefix*/) const { return true; }
};

}  // namespace sanquan
