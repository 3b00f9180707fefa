// Alarms of nodes whose events are not followed: `sanquan events` follows the blocks of one node and hears of the audit
// nodes through this.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "client/lib/http_client.h"

namespace sanquan::cli {

class AlarmWatch {
  public:
    // Told once for each thing that a node says; on the constructor's thread at first, on one of its own afterwards.
    using Tell = std::function<void(const std::string& node, const std::string& alarm)>;

    // Asks every node before it returns, and again every few seconds until its end.
    AlarmWatch(std::vector<client::NodeAddress> nodes, Tell tell);
    ~AlarmWatch();
    AlarmWatch(const AlarmWatch&) = delete;
    AlarmWatch& operator=(const AlarmWatch&) = delete;

  private:
    void ask();

    const std::vector<client::NodeAddress> nodes_;
    const Tell tell_;
    std::map<std::string, std::string> told_;  // by node
    std::mutex mutex_;                         // guards what follows
    std::condition_variable ended_;
    bool is_over_ = false;
    std::thread thread_;
};

}  // namespace sanquan::cli
