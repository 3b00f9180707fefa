// Signs with a vote key that is in a device, on a strand of its own, so that consensus never waits for the device.
//
// A statement that the device fails to sign waits and is tried again, for as long as it can still count. It is always the
// statement that the vote log holds, so a second attempt is never a second vote (SPEC 8). Thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>

#include "ledger/base/ids.h"
#include "ledger/crypto/key_device.h"
#include "node/base/strand.h"

namespace sanquan::node {

class DeviceSigner {
  public:
    struct Statement {
        Epoch epoch;
        std::optional<View>
            view;  // none: an answer, which is dropped if the device fails or is busy
        Bytes message;
        std::function<void(Bytes)> on_signed;  // runs on the signer's strand
    };

    explicit DeviceSigner(KeyDevice& device) : device_(device) {}

    void start();
    void stop() { strand_.stop(); }

    void sign(Statement statement);
    // Drops the statements of other epochs, and those up to the view `finalized`.
    void keep_above(Epoch epoch, View finalized);
    void drop_all();
    // Why the device failed last, until it signs again.
    [[nodiscard]] std::optional<Error> fault() const;

  private:
    struct Waiting {
        std::uint64_t number = 0;
        Statement statement;
    };

    // Signs the oldest statement, or checks an idle device; answers when it is due again.
    Strand::Clock::time_point sign_next();
    void note(const Status& outcome);

    KeyDevice& device_;
    Strand::Clock::time_point next_check_;  // on the strand
    mutable std::mutex mutex_;              // guards the next three
    std::deque<Waiting> waiting_;
    std::uint64_t numbered_ = 0;
    std::optional<Error> fault_;
    Strand strand_{"signer"};
};

}  // namespace sanquan::node
