// One type for each table of the state. A guard of a misspelt table would pass everything, and a read would find nothing, so
// neither must compile.
#pragma once

#include "ledger/model/state_table.h"

namespace sanquan::wire {
#define SANQUAN_TABLE(Name, word, Message, since) class Message;
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
}  // namespace sanquan::wire

namespace sanquan::contracts::tables {
#define SANQUAN_TABLE(Name, word, Message, since)                 \
    struct Name {                                                 \
        using Record = wire::Message;                             \
        static constexpr StateTable kTable = StateTable::k##Name; \
    };
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE

template <typename Type>
concept Any = requires { Type::kTable; };

}  // namespace sanquan::contracts::tables
