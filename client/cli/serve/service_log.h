// What the delivery service tells its operator: one line per request on standard output, and metrics. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "client/cli/serve/calls/call_office.h"
#include "client/cli/serve/https/server.h"
#include "client/cli/shell/command.h"
#include "client/lib/download_request.h"

namespace sanquan::cli {

struct LoggedRequest {
    SteadyTime received;
    std::string peer;
    std::string buyer = {};
    client::Download download = {};
    unsigned status = 0;
    Error outcome = {Code::kOk, {}};
    std::uint64_t bytes = 0;
    bool recorded_delivery = false;
};

struct ServiceGauges {
    std::size_t downloads = 0;
    std::size_t files = 0;
    bool is_ready = false;
};

class ServiceLog {
  public:
    explicit ServiceLog(const Context& context) : context_(context) {}

    void record(const LoggedRequest& request);
    // A line for each call would cost more than the call, so they come as sums.
    void record_calls(const CallReport& report);
    // `meter` is as the claim left it.
    void record_claim(const MeterTerms& meter, std::uint64_t calls);
    // The service has released the key of a sealed order, or the order can be settled.
    void record_order(const std::string& event, const std::string& order);
    // Something that the operator should mend. `subject` is an asset, or empty.
    void warn(const std::string& subject, const Error& error);

    // In the text format of Prometheus. It names no buyer, asset or file.
    [[nodiscard]] std::string metrics(const ServiceGauges& gauges) const;

  private:
    void print(const boost::json::object& line, const std::string& text);

    const Context& context_;
    std::mutex output_mutex_;
    mutable std::mutex mutex_;
    std::map<Code, std::uint64_t> requests_{{Code::kOk, 0}};
    std::uint64_t bytes_ = 0;
    std::uint64_t deliveries_ = 0;
    std::map<std::string_view, std::uint64_t> calls_{{"OK", 0}};
    std::uint64_t claimed_calls_ = 0;
    std::uint64_t unclaimed_calls_ = 0;
    std::uint64_t meters_ = 0;
};

}  // namespace sanquan::cli
