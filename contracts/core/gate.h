// Runs one contract through its three gates: the only maker of Preflighted and Checked.
#pragma once

#include <variant>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

struct Gate {
    // Contract is one of those that operations.h declares.
    template <typename Contract>
    static std::variant<Outcome, Refusal> run(const typename Contract::Operation& operation,
                                              const Context& context, Overlay& overlay) {
        if (Verdict verdict = Contract::preflight(operation, context); verdict.refused()) {
            return std::move(verdict.refusal());
        }
        const Preflighted<typename Contract::Operation> preflighted(operation, context);
        if (Verdict verdict = Contract::check(preflighted, overlay); verdict.refused()) {
            return std::move(verdict.refusal());
        }
        return Contract::apply(Checked<typename Contract::Operation>(preflighted), overlay);
    }
};

}  // namespace sanquan::contracts
