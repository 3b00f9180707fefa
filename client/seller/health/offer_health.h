// Decides when an offer counts as undeliverable, and when it does no longer. Pure; one thread.
//
// A file that is being replaced, or a store that hiccups, must not cost a transaction each time. So a fault counts only after
// it has lasted. An offer that fails again and again must then work for longer and longer before it counts as mended.
#pragma once

#include <chrono>
#include <optional>

#include "client/support/http/server.h"
#include "ledger/base/error.h"

namespace sanquan::seller {

class OfferHealth {
  public:
    static constexpr std::chrono::seconds kFaultGrace{5};
    static constexpr std::chrono::minutes kStoreGrace{5};
    static constexpr std::chrono::seconds kFirstProbation{30};
    static constexpr std::chrono::hours kProbationMax{1};

    // `found` is what opening the offered file gave. Returns whether is_failing() has changed.
    bool observe(Code found, SteadyTime now);

    // Nothing until the service has seen enough since its start.
    [[nodiscard]] std::optional<bool> is_failing() const { return is_failing_; }
    // Whether the latest look disagrees with is_failing().
    [[nodiscard]] bool is_in_doubt() const { return differs_since_.has_value(); }

  private:
    [[nodiscard]] std::chrono::seconds patience_with(Code found) const;

    std::optional<bool> is_failing_;
    std::optional<SteadyTime> differs_since_;
    std::optional<SteadyTime> mended_;
    std::chrono::seconds probation_{0};
};

}  // namespace sanquan::seller
