// The buyers' logs of calls: which are open, and how far each is durable.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "client/seller/calls/call_log.h"

namespace sanquan::seller {

// A log that workers make durable in the background. Only the network thread touches it.
class BuyerLog : public std::enable_shared_from_this<BuyerLog> {
  public:
    BuyerLog(CallLog log, NetworkThread& network) : log_(std::move(log)), network_(network) {}

    [[nodiscard]] CallLog& log() { return log_; }
    // The outcome of the last sync.
    [[nodiscard]] const Status& health() const { return health_; }

    // Whether a power cut now would lose at most `window` answers. A sync begins at half of that.
    [[nodiscard]] bool is_durable_within(std::uint64_t window);
    // Calls `next` once everything so far is durable, or the disk has failed.
    void after_sync(std::function<void(const Status&)> next);
    // Begins a sync, unless one is running or none is needed.
    void sync();

  private:
    CallLog log_;
    NetworkThread& network_;
    std::uint64_t durable_ = 0;
    bool is_syncing_ = false;
    Status health_;
    std::vector<std::function<void(const Status&)>> waiting_;
};

// Calls block; any thread.
class BuyerLogs {
  public:
    BuyerLogs(std::filesystem::path folder, NetworkThread& network)
        : folder_(std::move(folder)), network_(network) {}

    // A buyer has one log at a time, however many meters share it. kStoreUnavailable.
    Result<std::shared_ptr<BuyerLog>> open(const std::string& buyer);
    // Deletes the logs that are not open and whose last answer is too old to keep.
    void remove_unused();

  private:
    std::filesystem::path folder_;
    NetworkThread& network_;
    std::mutex mutex_;
    std::map<std::string, std::weak_ptr<BuyerLog>> open_;
};

}  // namespace sanquan::seller
