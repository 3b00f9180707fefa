// What paid calls need from the rest of the service: the ledger, the seller's configuration and the log.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "client/seller/calls/call_log.h"
#include "client/seller/calls/served_api.h"
#include "ledger/crypto/signature.h"

namespace sanquan::seller {

// A meter never returns to an earlier stage.
enum class MeterStage : std::uint8_t { kOpen, kEnded, kClosed };

// What the ledger says of a meter.
struct MeterTerms {
    std::string id;
    std::string asset;
    std::string buyer;
    PublicKey key;
    std::uint64_t calls = 0;
    std::uint64_t claimed = 0;
    std::uint64_t window = 0;
    TimeMs until;
    MeterStage stage = MeterStage::kOpen;
    bool is_served = false;  // this service has an API for the asset
};

struct MeterPermit {
    MeterTerms terms;
    Code code = Code::kOk;
    SteadyTime good_until;
    Result<ServedApi> api;  // with only the routes that the meter's listing offers
};

struct MeterPage {
    std::vector<MeterTerms> meters;
    std::string next_cursor;
};

// How the calls on one meter ended since the last report. The names are empty for callers without a meter.
struct CallSums {
    struct Sum {
        std::uint64_t calls = 0;
        std::string last_detail;
    };

    std::string meter = {};
    std::string asset = {};
    std::string buyer = {};
    std::map<std::string_view, Sum> by_outcome = {};
};

struct CallReport {
    std::vector<CallSums> sums;
    std::uint64_t meters = 0;
    std::uint64_t unclaimed = 0;
};

// The ledger's side of the seller's meters. Calls block, and run on any thread. kMeterUnknown, kLedgerUnavailable.
class MeterLedger {
  public:
    MeterLedger() = default;
    MeterLedger(const MeterLedger&) = delete;
    MeterLedger& operator=(const MeterLedger&) = delete;
    virtual ~MeterLedger() = default;

    virtual Result<MeterPermit> ask(const std::string& meter) = 0;
    // The seller's meters that are not closed.
    virtual Result<MeterPage> list(const std::string& cursor) = 0;
    // Claims what the ledger has not paid yet, and returns the meter as it is then. It logs its own failures.
    virtual Result<MeterTerms> claim(const MeterTerms& meter, const MeterCount& count,
                                     bool closes) = 0;
};

// The parts of the service that paid calls share with downloads.
struct CallLinks {
    std::unique_ptr<MeterLedger> ledger;
    // It may block, and runs on any thread.
    std::function<void(const CallReport&)> report;
    // These two do not block. A request from an unknown caller counts against its address: kRateLimited.
    std::function<Status(const std::string& peer)> admit_stranger;
    std::function<ServerResponse(const ServerRequest&, const Error&, boost::json::object members)>
        problem;
};

}  // namespace sanquan::seller
