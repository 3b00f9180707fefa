// StateValue: the bytes at a key, and the record that they were last parsed into.
//
// The bytes never change, so everybody who reads the key shares one parse. A write makes a new value. Single-threaded.
#pragma once

#include <memory>
#include <optional>
#include <typeinfo>
#include <utility>

#include "ledger/base/assert.h"
#include "ledger/base/bytes.h"

namespace sanquan {

// A record that others may be reading too; null when it is absent. It stays as it is when its key is written.
template <typename Record>
using Shared = std::shared_ptr<const Record>;

class StateValue {
  public:
    explicit StateValue(Bytes bytes) : bytes_(std::move(bytes)) {}
    // `bytes` must be the encoding of `record`.
    template <typename Record>
    StateValue(Bytes bytes, Shared<Record> record)
        : bytes_(std::move(bytes)), record_(std::move(record)), type_(&typeid(Record)) {}

    [[nodiscard]] const Bytes& bytes() const { return bytes_; }

    // The state root covers the bytes, so a failure to parse means a broken replica.
    template <typename Record>
    [[nodiscard]] Shared<Record> as() const {
        if (type_ != &typeid(Record)) {
            auto record = std::make_shared<Record>();
            SANQUAN_ASSERT(record->MergeFromString(bytes_));
            record_ = std::move(record);
            type_ = &typeid(Record);
        }
        return std::static_pointer_cast<const Record>(record_);
    }

  private:
    Bytes bytes_;
    mutable Shared<void> record_;
    mutable const std::type_info* type_ = nullptr;
};

using SharedValue = Shared<StateValue>;

inline SharedValue value_from(std::optional<Bytes> bytes) {
    return bytes ? std::make_shared<const StateValue>(std::move(*bytes)) : nullptr;
}

inline std::optional<Bytes> bytes_in(const SharedValue& value) {
    return value ? std::optional(value->bytes()) : std::nullopt;
}

}  // namespace sanquan
