// Runs the alert rules twice: in memory, and on a detector that is often replaced by a new one with only the saved entries.
#pragma once

#include <map>
#include <vector>

#include "node/reports/alerts/detector.h"
#include "tests/support/catch.h"

namespace sanquan::alerts {

class RestartedDetector final : private SavedMemory {
  public:
    explicit RestartedDetector(unsigned rows_per_run) : rows_per_run_(rows_per_run) {}

    // Requires that both raise the same alerts.
    std::vector<Alert> inspect(const journal::Row& row, const Thresholds& limits,
                               const DealFacts& facts = {}) {
        if (rows_++ % rows_per_run_ == 0) {
            restarted_.list_changes(
                [this](ByteView key, ByteView value) { saved_[Bytes(key)] = value; });
            restarted_ = Detector();
            restarted_.resume(*this);
        }
        auto raised = steady_.inspect(row, limits, facts);
        REQUIRE((restarted_.inspect(row, limits, facts) == raised));
        return raised;
    }

  private:
    Bytes get(ByteView key) override { return saved_[Bytes(key)]; }
    void scan(ByteView prefix, const EntryVisitor& visit) override {
        for (auto one = saved_.lower_bound(Bytes(prefix));
             one != saved_.end() && one->first.starts_with(prefix); ++one) {
            if (!one->second.empty()) {
                visit(one->first, one->second);
            }
        }
    }
    void report_damage() override { FAIL("a saved entry cannot be read"); }

    unsigned rows_per_run_;
    unsigned rows_ = 0;
    std::map<Bytes, Bytes> saved_;
    Detector steady_;
    Detector restarted_;
};

}  // namespace sanquan::alerts
