// Declares one contract per row of ledger/model/operations.def. contract.h describes the three stages.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

#define SANQUAN_OPERATION(Message, ...)                                       \
    struct Message##Contract {                                                \
        using Operation = wire::Message;                                      \
        static Verdict preflight(const Operation&, const Context&);           \
        static Verdict check(const Preflighted<Operation>&, const ReadView&); \
        static Outcome apply(const Checked<Operation>&, Overlay&);            \
    };
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION

}  // namespace sanquan::contracts
