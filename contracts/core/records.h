// Typed reading and writing of state records (ledger/codec/state_*.proto).
//
// Stored bytes are canonical because store() alone makes them; the state root covers them, so
// load() treats bytes that do not parse as a broken replica, not as input.
//
// A reader names a record by its table and its ids, as in peek<tables::Order>(view, id), or by its type and its whole key.
// The first way is cheaper, because it makes no key. Either way the contract, the policy, the postconditions and the invariants
// share one parsed record until somebody writes its key.
#pragma once

#include <memory>
#include <optional>
#include <utility>

#include "contracts/core/record_id.h"
#include "contracts/core/tables.h"
#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

// A key longer than the limit, made from input, names nothing.
inline SharedValue stored_at(const ReadView& view, ByteView key) {
    return key.size() > limits::kStateKeyBytesMax ? nullptr : view.share(key);
}

// The key is the table's word and `parts`, as ledger/model/state_keys.h joins them.
template <tables::Any Table, typename... Parts>
[[gnu::always_inline]] inline SharedValue stored_at(const ReadView& view, const Parts&... parts) {
    if constexpr (sizeof...(Parts) == 1 && (std::is_convertible_v<Parts, ByteView> && ...)) {
        return view.look_up({Table::kTable, parts...});
    } else {
        return view.lacks(Table::kTable) ? nullptr
                                         : look_up(view, Table::kTable, {IdPart(parts)...});
    }
}

template <typename Record>
[[gnu::noinline]] Shared<Record> parsed_in(const StateValue& value) {
    return value.as<Record>();
}

// A copy of the record, for a caller that changes it.
template <typename Record>
std::optional<Record> load(const ReadView& view, ByteView key) {
    const SharedValue value = stored_at(view, key);
    return value ? std::optional(value->copy<Record>()) : std::nullopt;
}

// The record at `key`, which an earlier gate has seen there.
template <typename Record>
Record load_existing(const ReadView& view, ByteView key) {
    const SharedValue value = stored_at(view, key);
    SANQUAN_ASSERT(value != nullptr);
    return value->copy<Record>();
}

// As load(), for a caller that will store the record again; it often saves the copy. An absent record reads as an empty one.
// Postconditions and invariants parse the old record again if they ask for it, so it suits only tables that they seldom read.
template <typename Record>
Record take(const Overlay& overlay, ByteView key) {
    const SharedValue value = stored_at(overlay, key);
    return value ? value->take<Record>() : Record();
}

// As load(), for a caller that only reads: a block parses the record once, however often it is asked for.
template <typename Record>
    requires(!tables::Any<Record>)
Shared<Record> peek(const ReadView& view, ByteView key) {
    const SharedValue value = stored_at(view, key);
    return value ? parsed_in<Record>(*value) : nullptr;
}

template <tables::Any Table, typename... Parts>
Shared<typename Table::Record> peek(const ReadView& view, const Parts&... parts) {
    const SharedValue value = stored_at<Table>(view, parts...);
    return value ? parsed_in<typename Table::Record>(*value) : nullptr;
}

template <typename RecordOrTable, typename... Parts>
auto peek_existing(const ReadView& view, const Parts&... parts) {
    auto record = peek<RecordOrTable>(view, parts...);
    SANQUAN_ASSERT(record != nullptr);
    return record;
}

// An absent record reads as an empty one.
template <typename Record>
Shared<Record> or_blank(Shared<Record> record) {
    return record ? std::move(record)
                  : Shared<Record>(Shared<Record>(), &Record::default_instance());
}

inline bool exists(const ReadView& view, ByteView key) { return stored_at(view, key) != nullptr; }

template <tables::Any Table, typename... Parts>
bool exists(const ReadView& view, const Parts&... parts) {
    return stored_at<Table>(view, parts...) != nullptr;
}

template <typename Record>
void store(Overlay& overlay, ByteView key, const Record& record) {
    overlay.put(key, encode(record));
}

// As store(), and the invariants and later readers share `record` instead of parsing it.
template <typename Given, typename Record = std::remove_cvref_t<Given>>
Shared<Record> store_shared(Overlay& overlay, ByteView key, Given&& record) {
    auto shared = std::make_shared<Record>(std::forward<Given>(record));
    overlay.write(key, std::make_shared<const StateValue>(encode(*shared), shared));
    return shared;
}

}  // namespace sanquan::contracts
