#include "contracts/registry.h"

#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"

namespace sanquan::contracts {
namespace {

constexpr Rule kSenderRule{"party.sender", 1};

constexpr auto kContracts = std::to_array<Registration>({
#define SANQUAN_OPERATION(Message, field, rule, since)                                \
    {wire::Operation::k##Message, Rule{rule}, since,                                  \
     [](const wire::Operation& operation, const Context& context) {                   \
         return Message##Contract::preflight(operation.field(), context);             \
     },                                                                               \
     [](const wire::Operation& operation, const Context& context, Overlay& overlay) { \
         return Gate::run<Message##Contract>(operation.field(), context, overlay);    \
     }},
#include "contracts/operations.def"
#undef SANQUAN_OPERATION
});

Refusal unsupported(const wire::Operation& operation) {
    const auto number = static_cast<std::uint64_t>(operation.kind_case());
    return {Code::kUnsupported, {fact("operation", number)}, {}};
}

}  // namespace

std::span<const Registration> all_contracts() { return kContracts; }

const Registration* find_contract(wire::Operation::KindCase kind) {
    const auto* found = std::ranges::find(kContracts, kind, &Registration::kind);
    return found == kContracts.end() ? nullptr : found;
}

Verdict preflight(const wire::Operation& operation, const Context& context) {
    const Registration* contract = find_contract(operation.kind_case());
    return contract == nullptr ? unsupported(operation) : contract->preflight(operation, context);
}

Execution execute(const wire::Operation& operation, const Context& context, Overlay& overlay) {
    const Registration* contract = find_contract(operation.kind_case());
    if (contract == nullptr) {
        return {kSenderRule, unsupported(operation)};
    }
    Verdict verdict = require_active(overlay, context, context.sender);
    // A frozen buyer may still complain: it moves no money, and silence past the deadline would pay the seller.
    const bool may_complain = verdict.refused() && verdict.refusal().code == Code::kPartyFrozen;
    if (verdict.refused() && !(may_complain && operation.has_complain())) {
        return {kSenderRule, std::move(verdict.refusal())};
    }
    return {contract->rule, contract->run(operation, context, overlay)};
}

}  // namespace sanquan::contracts
