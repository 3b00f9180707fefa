// Which of several copies of a service serves. Each counts calls and uses alone, so two at once would give some away.
//
// The ledger has no lock that a delivery key could take, so a copy asks who answers at the buyers' address. It listens
// only while no other copy does, which makes a balancer or a name with several addresses lead to the one on duty.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "client/support/time_source.h"
#include "ledger/base/bytes.h"

namespace sanquan::seller {

// /healthz names the copy in this header. Names sort by the time at which their copies took over.
constexpr std::string_view kCopyHeader = "X-Sanquan-Copy";
std::string make_copy_name(TimeMs now);

// The name of the copy that answered, if one did. That of an earlier release is empty, and so sorts first.
using Sighting = std::optional<std::string>;

// Blocks for at most `timeout`. Only a server that holds the service's TLS key counts.
Sighting look_for_copy(const std::string& address, ByteView tls_pin,
                       std::chrono::milliseconds timeout);

// The three phases of a copy. Each blocks, and ends early once `must_stop` says so. One thread at a time.
class Duty {
  public:
    using Look = std::function<Sighting(std::chrono::milliseconds timeout)>;

    Duty(Look look, TimeSource& time, std::function<bool()> must_stop)
        : look_(std::move(look)), time_(time), must_stop_(std::move(must_stop)) {}

    // At the start. It takes at most a second, and no time if the address refuses connections.
    [[nodiscard]] bool is_taken();
    // Returns once nobody has answered for five to seven seconds.
    void stand_by();
    // While the copy `own` serves. Returns true once it must give way. It calls `on_blind` if its first looks all find nobody.
    [[nodiscard]] bool watch(const std::string& own, const std::function<void()>& on_blind);

  private:
    void pause(std::chrono::milliseconds about);

    Look look_;
    TimeSource& time_;
    std::function<bool()> must_stop_;
};

}  // namespace sanquan::seller
