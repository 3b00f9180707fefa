// ByKey: items by state key, with a hash table of its own for each table of the state. Single-threaded.
//
// An operation asks for the same order, listing and asset dozens of times. Each table therefore remembers the id that it
// was last asked for, and answers that one without a search.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "ledger/model/state_table.h"
#include "ledger/state/key_numbers.h"

namespace sanquan {

template <typename Item>
class ByKey {
  public:
    // Null if the key has no item. The address is valid until the key's table changes.
    [[nodiscard]] Item* find(RecordKey key) const {
        Rows* rows = tables_[number_of(key.table)].get();
        if (rows == nullptr) {
            return nullptr;
        }
        const std::uint32_t number = rows->ids.find_again(key.id);
        return number == KeyNumbers::kAbsent ? nullptr : &rows->items[number];
    }

    // The key's item, which is a default one if the key is new.
    Item& operator[](RecordKey key) {
        std::unique_ptr<Rows>& rows = tables_[number_of(key.table)];
        if (rows == nullptr) {
            rows = std::make_unique<Rows>();
        }
        const std::uint32_t number = rows->ids.add(key.id);
        return number < rows->items.size() ? rows->items[number] : rows->items.emplace_back();
    }

    [[nodiscard]] std::size_t size(StateTable table) const {
        return tables_[number_of(table)] ? tables_[number_of(table)]->items.size() : 0;
    }
    void clear(StateTable table) { tables_[number_of(table)].reset(); }

  private:
    struct Rows {
        KeyNumbers ids;
        std::vector<Item> items;  // by the id's number
    };

    std::array<std::unique_ptr<Rows>, kStateTables> tables_;
};

}  // namespace sanquan
