// Counts how long clients wait for finality and why they are refused, for /metrics. Thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::node {

class OutcomeTally {
  public:
    static constexpr std::array kBoundsSeconds{0.005, 0.01, 0.025, 0.05, 0.1,  0.25,
                                               0.5,   1.0,  2.5,   5.0,  10.0, 30.0};

    struct Figures {
        std::array<double, kBoundsSeconds.size() + 1> waits{};  // by bucket; the last has no bound
        double waited_seconds = 0;
        std::map<Code, std::uint64_t> submissions;  // that this node answered with an error
        std::map<Code, std::uint64_t> operations;   // that a rule refused in a final block
    };

    void add_wait(std::chrono::duration<double> wait);
    void add_failure(Code code);
    void add_receipts(const std::vector<Bytes>& receipts);
    [[nodiscard]] Figures figures() const;

  private:
    mutable std::mutex mutex_;
    Figures figures_;
};

}  // namespace sanquan::node
