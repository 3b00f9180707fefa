// One type for each table of the state. A guard of a misspelt table would pass everything, so it must not compile.
#pragma once

#include <string_view>

namespace sanquan::wire {
#define SANQUAN_TABLE(Name, word, Message, since) class Message;
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
}  // namespace sanquan::wire

namespace sanquan::contracts::tables {
#define SANQUAN_TABLE(Name, word, Message, since)       \
    struct Name {                                       \
        using Record = wire::Message;                   \
        static constexpr std::string_view kWord = word; \
    };
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
}  // namespace sanquan::contracts::tables
