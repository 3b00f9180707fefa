// What a running service tells whoever started it. Several threads may call at once, and a call may block.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "client/lib/download_request.h"
#include "client/seller/calls/meter_ledger.h"
#include "client/support/http/server.h"
#include "ledger/base/error.h"

namespace sanquan::seller {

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

// What the service's folder lists.
struct ServedCounts {
    std::size_t files = 0;
    std::size_t apis = 0;
};

enum class OrderEvent : std::uint8_t {
    kKeyReleased,
    kPayable,  // the seller can settle it, which the delivery key cannot
    kDepositSettled,
    kMonthsReleased,  // of a subscription that runs on
};

// An offer can no longer be delivered, or can be again.
struct OfferEvent {
    std::string asset;
    std::uint32_t edition = 0;  // 0 if the asset has none on record
    Code cause = Code::kOk;     // kOk when it can be delivered again
};

// The files of one asset that the service owes.
struct StockCount {
    std::uint64_t files = 0;
    std::uint64_t missing = 0;
    std::uint64_t damaged = 0;                 // or unreadable
    std::vector<std::uint32_t> editions = {};  // the newest few of both kinds

    [[nodiscard]] std::uint64_t faults() const { return missing + damaged; }
    bool operator==(const StockCount&) const = default;
};

// The number of an asset's faulty files has changed.
struct StockEvent {
    std::string asset;
    std::string seller;  // empty unless the service is its host
    StockCount count;
};

// What a service learns about other copies of itself.
struct DutyEvent {
    enum class Kind : std::uint8_t {
        kStandsBy,
        kGivesWay,  // both were serving
        kTakesOver,
        kIsBlind,  // not even this copy answers at the published address
        kForeignClaim,
    };

    Kind kind = Kind::kStandsBy;
    std::string address;  // that is watched
    std::string meter = {};
    std::uint64_t calls = 0;
};

class ServiceListener {
  public:
    ServiceListener() = default;
    ServiceListener(const ServiceListener&) = delete;
    ServiceListener& operator=(const ServiceListener&) = delete;
    virtual ~ServiceListener() = default;

    virtual void on_duty(const DutyEvent& /*event*/) {}
    // It comes before all the events below, and again after each takeover.
    virtual void on_listening(const ServedCounts& counts) = 0;
    virtual void on_request(const LoggedRequest& request) = 0;
    // An event for each call would cost more than the call, so they come as sums.
    virtual void on_calls(const CallReport& report) = 0;
    // `meter` is as the claim left it.
    virtual void on_claim(const MeterTerms& meter, std::uint64_t calls) = 0;
    virtual void on_order(OrderEvent event, const std::string& order) = 0;
    virtual void on_offer(const OfferEvent& event) = 0;
    virtual void on_stock(const StockEvent& /*event*/) {}
    // Something that the operator should mend. `subject` is an asset, or empty.
    virtual void on_warning(const std::string& subject, const Error& error) = 0;
};

}  // namespace sanquan::seller
