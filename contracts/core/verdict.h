// What a rule answers: it passed, or it refused and says why.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/base/assert.h"
#include "ledger/base/error.h"

namespace sanquan::contracts {

struct Fact {
    std::string name;
    std::string value;
};

// Why an operation is refused: the code, what the rule read, and what would have passed.
struct Refusal {
    Code code = Code::kInternal;
    std::vector<Fact> facts;
    std::vector<Fact> would_pass;
};

struct Pass {};
inline constexpr Pass kPass;

// A verdict does not convert to bool, because a reader could not tell whether true means passed or refused.
class [[nodiscard]] Verdict {
  public:
    Verdict(Pass /*pass*/ = kPass) {}
    Verdict(Refusal refusal) : refusal_(std::move(refusal)) {}

    [[nodiscard]] bool passed() const { return !refusal_.has_value(); }
    [[nodiscard]] bool refused() const { return refusal_.has_value(); }

    [[nodiscard]] const Refusal& refusal() const {
        SANQUAN_ASSERT(refused());
        return *refusal_;
    }
    [[nodiscard]] Refusal& refusal() {
        SANQUAN_ASSERT(refused());
        return *refusal_;
    }

  private:
    std::optional<Refusal> refusal_;
};

// Marked as rare, so that the compiler spends neither time nor space on the paths that lead here.
[[gnu::cold]] inline Verdict refuse(Code code, std::vector<Fact> facts = {},
                                    std::vector<Fact> would_pass = {}) {
    return Refusal{code, std::move(facts), std::move(would_pass)};
}

}  // namespace sanquan::contracts
