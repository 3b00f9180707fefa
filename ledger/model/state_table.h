// The tables of the state as numbers (tables.def), and a state key split into its table and the rest.
//
// Whoever keeps records by key tells the tables apart by number, and then compares only the ids. No result depends on a number.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "ledger/base/bytes.h"

namespace sanquan {

enum class StateTable : std::uint8_t {
#define SANQUAN_TABLE(Name, word, Message, since) k##Name,
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
    kNone,  // of a key without a slash, or with an unknown word before it
};

constexpr std::size_t number_of(StateTable table) { return static_cast<std::size_t>(table); }
constexpr std::size_t kStateTables = number_of(StateTable::kNone) + 1;

// What the keys of each table begin with.
inline constexpr std::array<ByteView, kStateTables> kTablePrefixes = {
#define SANQUAN_TABLE(Name, word, Message, since) word "/",
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
    ""};

constexpr ByteView prefix_of(StateTable table) { return kTablePrefixes[number_of(table)]; }

// It owns no bytes.
struct RecordKey {
    StateTable table = StateTable::kNone;
    ByteView id;  // the key without the table's prefix

    [[nodiscard]] Bytes joined() const {
        Bytes key;
        key.reserve(prefix_of(table).size() + id.size());
        key.append(prefix_of(table)).append(id);
        return key;
    }
};

namespace table_search {

constexpr std::size_t kPlaces = 1'024;

// `prefix` ends with its slash, and has a letter before it.
constexpr std::size_t first_place(ByteView prefix) {
    const auto letter = [&](std::size_t at) {
        return std::size_t{static_cast<std::uint8_t>(prefix[at])};
    };
    return ((letter(0) * 61) + (letter(prefix.size() - 2) * 17) + (prefix.size() * 131)) % kPlaces;
}

inline constexpr std::array<StateTable, kPlaces> kTables = [] {
    std::array<StateTable, kPlaces> tables{};
    tables.fill(StateTable::kNone);
    for (std::size_t number = 0; number < number_of(StateTable::kNone); ++number) {
        std::size_t place = first_place(kTablePrefixes[number]);
        while (tables[place] != StateTable::kNone) {
            place = (place + 1) % kPlaces;
        }
        tables[place] = static_cast<StateTable>(number);
    }
    return tables;
}();

}  // namespace table_search

// INVARIANT: split_key(key).joined() == key, whatever the key.
inline RecordKey split_key(ByteView key) {
    const ByteView prefix(key.data(), key.find('/') + 1);  // NOLINT(*-data-usage): it has a size
    if (prefix.size() < 2) {
        return {StateTable::kNone, key};
    }
    for (std::size_t place = table_search::first_place(prefix);; ++place) {
        const StateTable table = table_search::kTables[place % table_search::kPlaces];
        if (table == StateTable::kNone || prefix_of(table) == prefix) {
            key.remove_prefix(prefix_of(table).size());
            return {table, key};
        }
    }
}

}  // namespace sanquan
