// Counts the service's events for its metrics, and passes them on to its listener. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "client/seller/calls/meter_ledger.h"
#include "client/seller/service_listener.h"

namespace sanquan::seller {

struct StockTotals {
    std::uint64_t files = 0;
    std::uint64_t missing = 0;
    std::uint64_t damaged = 0;
    TimeMs checked = {};  // every asset was checked since then; 0 until each has been
};

struct ServiceGauges {
    std::size_t downloads = 0;
    std::size_t files = 0;
    bool is_ready = false;
    std::size_t undeliverable = 0;
    bool is_on_duty = false;
    StockTotals stock = {};
    std::uint64_t disk_free_bytes = 0;
};

class ServiceLog {
  public:
    explicit ServiceLog(ServiceListener& listener) : listener_(listener) {}

    void record(const LoggedRequest& request);
    void record_calls(const CallReport& report);
    void record_claim(const MeterTerms& meter, std::uint64_t calls);
    void record_order(OrderEvent event, const std::string& order);
    void record_duty(const DutyEvent& event);
    void record_offer(const OfferEvent& event) { listener_.on_offer(event); }
    void record_stock(const StockEvent& event) { listener_.on_stock(event); }
    void warn(const std::string& subject, const Error& error) {
        listener_.on_warning(subject, error);
    }

    // In the text format of Prometheus. It names no buyer, asset or file.
    [[nodiscard]] std::string metrics(const ServiceGauges& gauges) const;

  private:
    ServiceListener& listener_;
    mutable std::mutex mutex_;
    std::map<Code, std::uint64_t> requests_{{Code::kOk, 0}};
    std::uint64_t bytes_ = 0;
    std::uint64_t deliveries_ = 0;
    std::map<std::string_view, std::uint64_t> calls_{{"OK", 0}};
    std::uint64_t claimed_calls_ = 0;
    std::uint64_t unclaimed_calls_ = 0;
    std::uint64_t meters_ = 0;
    std::uint64_t overlaps_ = 0;
};

}  // namespace sanquan::seller
