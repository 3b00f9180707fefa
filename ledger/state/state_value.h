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
    StateValue(Bytes bytes, std::shared_ptr<Record> record)
        : bytes_(std::move(bytes)), record_(std::move(record)), type_(&typeid(Record)) {}

    [[nodiscard]] const Bytes& bytes() const { return bytes_; }

    template <typename Record>
    [[nodiscard]] Shared<Record> as() const {
        if (type_ != &typeid(Record)) [[unlikely]] {
            auto record = std::make_shared<Record>();
            parse_into(*record);
            record_ = std::move(record);
            type_ = &typeid(Record);
        }
        return {record_, static_cast<const Record*>(record_.get())};
    }

    // What `make` makes of this value, which it is asked for only once. A table can have one such part.
    template <typename Part, typename Make>
    [[nodiscard]] Shared<Part> part(const Make& make) const {
        if (part_ == nullptr) {
            part_ = make();
        }
        return std::static_pointer_cast<const Part>(part_);
    }

    // A record of the caller's own.
    template <typename Record>
    [[nodiscard]] Record copy() const {
        Record record;
        if (type_ == &typeid(Record)) {
            record.MergeFrom(*static_cast<const Record*>(record_.get()));
        } else {
            parse_into(record);
        }
        return record;
    }

    // The same for a caller that is about to replace this value. If nobody else holds the parsed record, it gets that one,
    // and a later reader parses the bytes again.
    template <typename Record>
    [[nodiscard]] Record take() const {
        if (type_ != &typeid(Record) || record_.use_count() > 1) {
            return copy<Record>();
        }
        type_ = nullptr;
        return std::move(*static_cast<Record*>(std::exchange(record_, nullptr).get()));
    }

  private:
    // The state root covers the bytes, so a failure to parse means a broken replica.
    template <typename Record>
    void parse_into(Record& record) const {
        SANQUAN_ASSERT(record.MergeFromString(bytes_));
    }

    Bytes bytes_;
    mutable std::shared_ptr<void> record_;
    mutable Shared<void> part_;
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
