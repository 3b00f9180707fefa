// Writes and reads rows, and what the alert rules remember of them, in a compact form for the node's own indexes. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <map>
#include <optional>
#include <ranges>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "ledger/base/bytes.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

// grammar: rows = *text(row); text = number(length) bytes; list = number(count) *item; numbers are LEB128.
// Both directions share this order. The kind comes first, so that a walk skips other kinds unread.
template <typename AnyRow, typename Coder>
void code_row(AnyRow& row, Coder& coder) {
    [&](auto&... fields) {
        (coder.code(fields), ...);
    }(row.kind, row.place.height.value, row.place.transaction, row.place.operation, row.place.step,
      row.time.value, row.transaction, row.code, row.operation, row.sender, row.sector,
      row.currency, row.subject, row.asset, row.seller, row.buyer, row.amount, row.reference,
      row.detail, row.until.value, row.sources, row.others, row.movements);
}

template <typename Value>
concept Scalar = std::is_scalar_v<Value>;

// Codes a value part by part. A struct lists its parts in a static function `fields`.
template <typename Value, typename Coder>
void code_parts(Value& value, Coder& coder) {
    using Plain = std::remove_const_t<Value>;
    const auto each = [&coder](auto&... parts) { (coder.code(parts), ...); };
    if constexpr (std::is_same_v<Plain, Row>) {
        code_row(value, coder);
    } else if constexpr (std::is_same_v<Plain, Place>) {
        each(value.height, value.transaction, value.operation, value.step);
    } else if constexpr (std::is_same_v<Plain, Height> || std::is_same_v<Plain, TimeMs>) {
        each(value.value);
    } else if constexpr (requires { Plain::fields(value); }) {
        std::apply(each, Plain::fields(value));
    } else {
        std::apply(each, value);
    }
}

struct RowWriter {
    Bytes bytes;

    template <typename Value>
    void code(const Value& value) {
        code_parts(value, *this);
    }
    void code(const Amount& amount) { code(amount.encode()); }
    template <Scalar Number>
    void code(const Number& value) {
        auto rest = static_cast<std::uint64_t>(value);
        for (; rest >= 0x80U; rest >>= 7U) {
            bytes.push_back(static_cast<char>(rest | 0x80U));
        }
        bytes.push_back(static_cast<char>(rest));
    }
    void code(const std::string& text) {
        code(text.size());
        bytes.append(text);
    }
    void code(const TransactionId& id) { bytes.append(id.view()); }
    void code(const std::optional<Amount>& amount) {
        code(amount.has_value());
        code(amount.value_or(Amount()).encode());
    }
    void code(const Movement& movement) {
        code(movement.party);
        code(movement.amount.encode());
        code(movement.is_debit);
    }
    template <std::ranges::range Items>
    void code(const Items& items) {
        code(items.size());
        for (const auto& item : items) {
            code(item);
        }
    }
};

struct RowReader {
    ByteView rest;
    bool is_damaged = false;

    std::uint64_t number() {
        std::uint64_t value = 0;
        for (unsigned shift = 0; shift < 64 && !rest.empty(); shift += 7) {
            const auto octet = static_cast<unsigned char>(rest.front());
            rest.remove_prefix(1);
            value |= std::uint64_t{octet & 0x7FU} << shift;
            if (octet < 0x80U) {
                return value;
            }
        }
        is_damaged = true;
        return 0;
    }
    ByteView take(std::size_t length) {
        is_damaged = is_damaged || length > rest.size();
        const ByteView taken(rest.begin(), std::min(length, rest.size()));
        rest.remove_prefix(taken.size());
        return taken;
    }
    Amount amount() {
        const auto value = Amount::decode(take(number()));
        is_damaged = is_damaged || !value;
        return value ? *value : Amount();
    }

    template <typename Value>
    void code(Value& value) {
        code_parts(value, *this);
    }
    void code(Amount& value) { value = amount(); }
    template <Scalar Number>
    void code(Number& value) {
        value = static_cast<Number>(number());
    }
    void code(std::string& text) { text.assign(take(number())); }
    void code(TransactionId& id) {
        const ByteView bytes = take(kDigestBytes);
        std::memcpy(id.octets.data(), bytes.data(), bytes.size());
    }
    void code(std::optional<Amount>& value) {
        const bool is_there = number() != 0;
        value = amount();
        if (!is_there) {
            value.reset();
        }
    }
    void code(Movement& movement) {
        code(movement.party);
        movement.amount = amount();
        code(movement.is_debit);
    }
    template <typename Item>
    void code(std::vector<Item>& items) {
        const std::uint64_t count = number();
        is_damaged = is_damaged || count > rest.size();
        items.resize(is_damaged ? 0 : count);
        for (Item& item : items) {
            code(item);
        }
    }
    template <std::ranges::range Items>
    void code(Items& items) {
        read_list<typename Items::value_type>(items);
    }
    template <typename Key, typename Value>
    void code(std::map<Key, Value>& items) {
        read_list<std::pair<Key, Value>>(items);
    }
    template <typename Item, typename Items>
    void read_list(Items& items) {
        std::vector<Item> list;
        code(list);
        items = Items(list.begin(), list.end());
    }
};

template <typename Value>
Bytes pack(const Value& value) {
    RowWriter writer;
    writer.code(value);
    return std::move(writer.bytes);
}

// Nothing if the bytes are damaged.
template <typename Value>
std::optional<Value> unpack(ByteView bytes) {
    RowReader reader{bytes};
    Value value{};
    reader.code(value);
    if (reader.is_damaged || !reader.rest.empty()) {
        return std::nullopt;
    }
    return value;
}

}  // namespace sanquan::journal
