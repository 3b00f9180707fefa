#include "contracts/registry.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"

namespace sanquan::contracts {
namespace {

constexpr Rule kSenderRule{"party.sender", 1};

Refusal unsupported(const wire::Operation& operation) {
    const auto number = static_cast<std::uint64_t>(operation.kind_case());
    return *refuse(Code::kUnsupported, {fact("operation", number)});
}

}  // namespace

const Registration* find_contract(wire::Operation::KindCase kind) {
    for (const auto table : {party_contracts(), asset_contracts(), market_contracts()}) {
        const auto found = std::find_if(table.begin(), table.end(), [&](const Registration& entry) {
            return entry.kind == kind;
        });
        if (found != table.end()) {
            return &*found;
        }
    }
    return nullptr;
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
    const bool may_complain = verdict && verdict->code == Code::kPartyFrozen;
    if (verdict && !(may_complain && operation.has_complain())) {
        return {kSenderRule, std::move(*verdict)};
    }
    return {contract->rule, contract->run(operation, context, overlay)};
}

}  // namespace sanquan::contracts
