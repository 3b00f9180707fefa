// The columns of ledger/model/operations.def that select common rules and policy gates, as constants of each message type.
//
// A rule has one overload for each operation whose row names it, so a row that promises more does not compile. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "contracts/core/verdict.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {
namespace columns {

enum Quota : std::uint8_t { kCounted, kFree };

// Whether a frozen party may send the operation.
enum Frozen : std::uint8_t { kFrozenNever, kFrozenSometimes, kFrozenAlways };

// contracts/README.md says what each rule does.
enum CommonRule : std::uint32_t {
    kNoRule = 0,
    kStops = 1U << 0U,
    kIdentities = 1U << 1U,
    kChannels = 1U << 2U,
    kDisputes = 1U << 3U,
    kEquivocation = 1U << 4U,
    kHolds = 1U << 5U,
    kOpenItems = 1U << 6U,
};

// An operation meets its gates in this order, which decides the refusal that it gets.
constexpr auto kGateNames = std::to_array<std::string_view>(
    {"register", "certify", "license", "aggregate", "process", "collect", "sell", "grant",
     "grant-usage", "use", "list", "order", "deliver", "apply", "publish", "bid", "attest",
     "revoke-role", "revoke-listing"});

// The state on which requirements are read.
enum class Moment : std::uint8_t { kAfter, kBefore, kInContract };

struct Gates {
    std::uint32_t all = 0;          // one bit for each of kGateNames
    std::uint32_t conditional = 0;  // the fields of the operation decide whether it meets these
    Moment moment = Moment::kAfter;
};

consteval Gates gate_named(std::string_view name) {
    std::uint32_t index = 0;
    while (kGateNames.at(index) != name) {
        ++index;
    }
    return {1U << index};
}

constexpr Gates kNoGate;
constexpr Gates kRegister = gate_named("register");
constexpr Gates kCertify = gate_named("certify");
constexpr Gates kLicense = gate_named("license");
constexpr Gates kAggregate = gate_named("aggregate");
constexpr Gates kProcess = gate_named("process");
constexpr Gates kCollect = gate_named("collect");
constexpr Gates kSell = gate_named("sell");
constexpr Gates kGrant = gate_named("grant");
constexpr Gates kGrantUsage = gate_named("grant-usage");
constexpr Gates kUse = gate_named("use");
constexpr Gates kList = gate_named("list");
constexpr Gates kOrder = gate_named("order");
constexpr Gates kDeliver = gate_named("deliver");
constexpr Gates kApply = gate_named("apply");
constexpr Gates kPublish = gate_named("publish");
constexpr Gates kBid = gate_named("bid");
constexpr Gates kAttest = gate_named("attest");
constexpr Gates kRevokeRole = gate_named("revoke-role");
constexpr Gates kRevokeListing = gate_named("revoke-listing");

// The gates of one operation share a moment, so before() and in_contract() enclose the whole column.
consteval Gates operator|(Gates left, Gates right) {
    return {left.all | right.all, left.conditional | right.conditional};
}
// Needs an overload of meets_gate() in policy/requirements.cc.
consteval Gates sometimes(Gates gates) { return {gates.all, gates.all}; }
consteval Gates before(Gates gates) { return {gates.all, gates.conditional, Moment::kBefore}; }
// The contract asks for the requirements itself.
consteval Gates in_contract(Gates gates) {
    return {gates.all, gates.conditional, Moment::kInContract};
}

template <typename Message>
struct Of;

#define SANQUAN_OPERATION(Message, field, rule, since, journal, weight, surcharge, quota, frozen, \
                          power, common, gates)                                                   \
    template <>                                                                                   \
    struct Of<wire::Message> {                                                                    \
        static constexpr Quota kQuota = quota;                                                    \
        static constexpr Frozen kFrozen = frozen;                                                 \
        static constexpr std::uint32_t kCommon = common;                                          \
        static constexpr Gates kGates = gates;                                                    \
    };
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION

}  // namespace columns

// Calls `visit` with the message that `operation` holds. An empty operation gives `otherwise`.
template <typename Answer, typename Visit>
Answer visit_message(const wire::Operation& operation, Answer otherwise, const Visit& visit) {
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, ...) \
    case wire::Operation::k##Message:          \
        return visit(operation.field());
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    return otherwise;
}

// Calls `apply` with the operation's message if its row names `kRule`. Any other operation passes.
template <columns::CommonRule kRule, typename Apply>
Verdict apply_if_named(const wire::Operation& operation, const Apply& apply) {
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, ...)                              \
    case wire::Operation::k##Message:                                       \
        if constexpr ((columns::Of<wire::Message>::kCommon & kRule) != 0) { \
            return apply(operation.field());                                \
        }                                                                   \
        break;
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    return kPass;
}

}  // namespace sanquan::contracts
