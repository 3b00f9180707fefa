// The portal's log, as JSON lines, and its counters. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "client/portal/portal_limits.h"
#include "client/support/http/loopback.h"

namespace sanquan::portal {

struct PortalGauges {
    std::size_t connections = 0;
    std::size_t transfers = 0;
    std::size_t applications = 0;
    std::uint64_t disk_free_bytes = 0;
    bool is_ready = false;
};

class PortalLog {
  public:
    explicit PortalLog(std::function<void(const std::string&)> on_line)
        : on_line_(std::move(on_line)) {}

    void write(boost::json::object line);
    void record_failure(const Error& error);
    void record(const ServerRequest& request, const PortalCaller& caller, const RequestTally& tally,
                std::chrono::steady_clock::duration taken);

    // In the text format of Prometheus. It names no visitor, member or asset.
    [[nodiscard]] std::string metrics(const PortalGauges& gauges) const;

  private:
    std::function<void(const std::string&)> on_line_;
    mutable std::mutex mutex_;
    std::map<std::pair<std::string_view, unsigned>, std::uint64_t> requests_;
    std::uint64_t received_bytes_ = 0;
    std::uint64_t sent_bytes_ = 0;
    // BOUND: a flood of refused requests must not fill the disk.
    RateShares refusal_lines_{1, 100};
};

}  // namespace sanquan::portal
