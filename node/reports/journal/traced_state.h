// The state inside a block, after some of its operations. Pure.
//
// A row mostly needs a record that its own operation wrote, and the trace has that at hand. So the writes of traced
// operations reach the overlay only when somebody asks for more.
#pragma once

#include <optional>
#include <vector>

#include "contracts/block_trace.h"
#include "ledger/state/overlay.h"

namespace sanquan::journal {

class TracedState final : public ReadView {
  public:
    explicit TracedState(const ReadView& parent) : overlay_(parent) {}

    // `operation` must outlive this state.
    void pass(const contracts::TracedOperation& operation) { passed_.push_back(&operation); }

    // For an operation that must be executed.
    [[nodiscard]] Overlay& overlay() const {
        for (const contracts::TracedOperation* operation : passed_) {
            for (ByteView rest = operation->writes; !rest.empty();) {
                const auto [key, value] = contracts::take_write(rest);
                overlay_.write(key, value_from(std::optional<Bytes>(value)));
            }
        }
        passed_.clear();
        return overlay_;
    }

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        for (ByteView rest = passed_.empty() ? ByteView() : passed_.back()->writes;
             !rest.empty();) {
            if (const auto write = contracts::take_write(rest); write.key == key) {
                return std::optional<Bytes>(write.value);
            }
        }
        return overlay().get(key);
    }

  private:
    mutable Overlay overlay_;
    mutable std::vector<const contracts::TracedOperation*> passed_;  // not in the overlay yet
};

}  // namespace sanquan::journal
