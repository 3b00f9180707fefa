// The record of who read what, and who was refused: one file for each day. docs/reference/access-log.md has the format.
//
// The gateway's sessions write it. Thread-safe. A failed write is reported, but never stops the node.
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <string>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "node/base/access_log_config.h"

namespace sanquan::node {

struct AccessEntry {
    std::string address = {};
    std::string key = {};           // the id that the request names
    std::string organisation = {};  // empty unless the caller has proved that key
    std::string route = {};         // "GET /v1/assets/{code}"; empty if no route took the request
    std::string target = {};        // as received, with ids and query
    unsigned status = 0;
    Code code = Code::kOk;
};

class AccessLog {
  public:
    // BOUND: further lines of these kinds are only counted.
    static constexpr std::uint64_t kEqualLinesPerMinute = 20;
    static constexpr std::uint64_t kRefusalsPerCallerAndHour = 200;
    static constexpr std::uint64_t kRefusalsPerHour = 1'000;

    explicit AccessLog(AccessLogConfig config);
    ~AccessLog();
    AccessLog(const AccessLog&) = delete;
    AccessLog& operator=(const AccessLog&) = delete;

    // Records the request if it was signed or refused.
    void add(const AccessEntry& entry, TimeMs now);
    // Writes the counts of a minute that has ended.
    void tick(TimeMs now);

  private:
    struct RefusalBudget {
        std::uint64_t lines = 0;
        std::map<std::string, std::uint64_t> lines_of_caller;
    };

    void advance(TimeMs now);
    bool admit_refusal(const AccessEntry& entry);
    void write_counts();
    void open_file();
    void write(const std::string& line);

    const AccessLogConfig config_;
    std::mutex mutex_;
    TimeMs now_{};
    std::ofstream file_;
    bool must_open_ = true;
    std::uint64_t lost_ = 0;                         // lines that the disk has not taken
    std::map<std::string, std::uint64_t> seen_;      // this minute's lines
    std::map<std::string, std::uint64_t> left_out_;  // this minute's refusals, by caller
    // SECURITY: strangers and members have one each, so that a flood without a key hides no member's refusal.
    std::array<RefusalBudget, 2> budgets_;
};

}  // namespace sanquan::node
