#include "client/support/time_source.h"

#include <thread>

#include "client/lib/transaction_builder.h"

namespace sanquan::inline support {
namespace {

class MachineTime final : public TimeSource {
  public:
    [[nodiscard]] std::chrono::steady_clock::time_point steady() const override {
        return std::chrono::steady_clock::now();
    }
    [[nodiscard]] TimeMs wall() const override { return client::now_ms(); }
    void let_pass(std::chrono::steady_clock::duration pause) override {
        std::this_thread::sleep_for(pause);
    }
};

}  // namespace

TimeSource& machine_time() {
    static MachineTime time;
    return time;
}

}  // namespace sanquan::inline support
