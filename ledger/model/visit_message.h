// Hands an operation's message to code that has one overload for each kind.
//
// A caller lists the messages about which it has nothing to say, and has no overload for "any other". A new operation then
// does not compile until its author has decided between an overload and that list. Pure.
#pragma once

#include <type_traits>

#include "ledger/codec/transaction.pb.h"

namespace sanquan {

template <typename... Message>
struct Messages : std::type_identity<Message>... {};

// Calls `visit` with the message that `operation` holds. An empty operation, or one of `Skipped`, gives `otherwise`.
template <typename Skipped = Messages<>, typename Answer, typename Visit>
Answer visit_message(const wire::Operation& operation, Answer otherwise, const Visit& visit) {
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, ...)                                          \
    case wire::Operation::k##Message:                                                   \
        if constexpr (!std::is_base_of_v<std::type_identity<wire::Message>, Skipped>) { \
            return visit(operation.field());                                            \
        }                                                                               \
        break;
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    return otherwise;
}

}  // namespace sanquan
