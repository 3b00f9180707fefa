// Typed reading and writing of state records (ledger/codec/state_*.proto).
//
// Stored bytes are canonical because store() alone makes them; the state root covers them, so
// load() treats bytes that do not parse as a broken replica, not as input.
#pragma once

#include <memory>
#include <optional>
#include <utility>

#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

// The record at `key`. A key longer than the limit, made from input, names nothing.
template <typename Record>
std::optional<Record> load(const ReadView& view, ByteView key) {
    if (key.size() > limits::kStateKeyBytesMax) {
        return std::nullopt;
    }
    const std::optional<Bytes> bytes = view.get(key);
    if (!bytes) {
        return std::nullopt;
    }
    std::optional<Record> record(std::in_place);
    SANQUAN_ASSERT(record->ParseFromArray(bytes->data(), static_cast<int>(bytes->size())));
    return record;
}

// The record at `key`, which an earlier gate has seen there.
template <typename Record>
Record load_existing(const ReadView& view, ByteView key) {
    std::optional<Record> record = load<Record>(view, key);
    SANQUAN_ASSERT(record.has_value());
    return std::move(*record);
}

// As load(), for a caller that only reads: a block parses the record once, however often it is asked for.
template <typename Record>
Shared<Record> peek(const ReadView& view, ByteView key) {
    const SharedValue value = key.size() > limits::kStateKeyBytesMax ? nullptr : view.share(key);
    return value ? value->as<Record>() : nullptr;
}

template <typename Record>
Shared<Record> peek_existing(const ReadView& view, ByteView key) {
    Shared<Record> record = peek<Record>(view, key);
    SANQUAN_ASSERT(record != nullptr);
    return record;
}

// An absent record reads as an empty one.
template <typename Record>
Shared<Record> or_blank(Shared<Record> record) {
    return record ? std::move(record) : std::make_shared<const Record>();
}

inline bool exists(const ReadView& view, ByteView key) {
    return key.size() <= limits::kStateKeyBytesMax && view.share(key) != nullptr;
}

template <typename Record>
void store(Overlay& overlay, ByteView key, const Record& record) {
    overlay.put(key, encode(record));
}

// As store(), and the invariants and later readers share `record` instead of parsing it.
template <typename Record>
void store_shared(Overlay& overlay, ByteView key, Record record) {
    const auto shared = std::make_shared<const Record>(std::move(record));
    overlay.write(key, std::make_shared<const StateValue>(encode(*shared), shared));
}

}  // namespace sanquan::contracts
