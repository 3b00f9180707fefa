// Turns columns of ledger/model/operations.def into compile-time constants. For each operation,
// columns::Of<Message> says whether it counts against quotas, whether a frozen party may send it,
// and which common rules and policy hooks apply to it. Pure.
//
// A common rule needs one overload for each operation whose row names it, so a missing overload is
// a compile error.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "contracts/core/verdict.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/visit_message.h"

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

// An operation meets its hooks in this order, which decides the refusal that it gets.
constexpr auto kHookNames = std::to_array<std::string_view>(
    {"register", "certify", "license", "aggregate", "process", "collect", "sell", "grant",
     "grant-usage", "use", "list", "order", "deliver", "apply", "publish", "bid", "attest",
     "revoke-role", "revoke-listing"});

// When requirements are checked: after the operation, before it, or by its contract.
enum class Moment : std::uint8_t { kAfter, kBefore, kInContract };

struct Hooks {
    std::uint32_t all = 0;          // one bit for each of kHookNames
    std::uint32_t conditional = 0;  // the fields of the operation decide whether it meets these
    Moment moment = Moment::kAfter;
};

consteval Hooks hook_named(std::string_view name) {
    std::uint32_t index = 0;
    while (kHookNames.at(index) != name) {
        ++index;
    }
    return {1U << index};
}

constexpr Hooks kNoHook;
constexpr Hooks kRegister = hook_named("register");
constexpr Hooks kCertify = hook_named("certify");
constexpr Hooks kLicense = hook_named("license");
constexpr Hooks kAggregate = hook_named("aggregate");
constexpr Hooks kProcess = hook_named("process");
constexpr Hooks kCollect = hook_named("collect");
constexpr Hooks kSell = hook_named("sell");
constexpr Hooks kGrant = hook_named("grant");
constexpr Hooks kGrantUsage = hook_named("grant-usage");
constexpr Hooks kUse = hook_named("use");
constexpr Hooks kList = hook_named("list");
constexpr Hooks kOrder = hook_named("order");
constexpr Hooks kDeliver = hook_named("deliver");
constexpr Hooks kApply = hook_named("apply");
constexpr Hooks kPublish = hook_named("publish");
constexpr Hooks kBid = hook_named("bid");
constexpr Hooks kAttest = hook_named("attest");
constexpr Hooks kRevokeRole = hook_named("revoke-role");
constexpr Hooks kRevokeListing = hook_named("revoke-listing");

// The hooks of one operation share a moment, so before() and in_contract() enclose the whole column.
consteval Hooks operator|(Hooks left, Hooks right) {
    return {left.all | right.all, left.conditional | right.conditional};
}
// Needs an overload of meets_hook() in policy/requirements.cc.
consteval Hooks sometimes(Hooks hooks) { return {hooks.all, hooks.all}; }
consteval Hooks before(Hooks hooks) { return {hooks.all, hooks.conditional, Moment::kBefore}; }
// The contract asks for the requirements itself.
consteval Hooks in_contract(Hooks hooks) {
    return {hooks.all, hooks.conditional, Moment::kInContract};
}

template <typename Message>
struct Of;

#define SANQUAN_OPERATION(Message, field, rule, since, journal, weight, surcharge, quota, frozen, \
                          power, common, hooks)                                                   \
    template <>                                                                                   \
    struct Of<wire::Message> {                                                                    \
        static constexpr Quota kQuota = quota;                                                    \
        static constexpr Frozen kFrozen = frozen;                                                 \
        static constexpr std::uint32_t kCommon = common;                                          \
        static constexpr Hooks kHooks = hooks;                                                    \
    };
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION

}  // namespace columns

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
