// The background check: one thread that reads every stored file at a bounded pace, and repairs what is damaged.
//
// A pass takes each store from its newest file to its oldest. Files that appear meanwhile therefore wait for the next
// pass, and neither a busy ledger nor restarts keep it from ending. All methods are thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

#include "ledger/store/file_check.h"
#include "node/scrub/findings.h"
#include "node/scrub/repair_parts.h"

namespace sanquan::node {

struct ScrubberParts {
    RepairParts repair;  // the scrubber adds `source` and `goes_on`
    PeerNetwork& network;
    std::uint32_t megabytes_per_second = 0;
    std::function<bool()> is_needed;  // whether the quorum would be lost without this node
    std::function<void()> reopen;     // asks for the node to be stopped and opened anew
};

class Scrubber {
  public:
    explicit Scrubber(ScrubberParts parts);
    ~Scrubber();
    Scrubber(const Scrubber&) = delete;
    Scrubber& operator=(const Scrubber&) = delete;

    void start();
    void stop();
    // For a node that damage has stopped: checks the ledger's stores at full speed and repairs them. Then it asks for the
    // reopening, or calls `give_up`.
    void rescue(std::function<void()> give_up);

    [[nodiscard]] BlockSource& source() { return source_; }

  private:
    using Clock = std::chrono::steady_clock;

    void run();
    // Each returns kStopping when the thread has something else to do.
    Status check_and_rest();
    Status check_store(std::string_view folder, const std::string& below, const ReadPace& pace);
    Status repair_if_due();
    Status pace(std::size_t bytes);
    Status pause_until(Clock::time_point end);
    [[nodiscard]] Status goes_on();

    // Returns whether the node must reopen.
    Result<bool> repair();
    // Checks the damaged files again, and returns those that still are.
    Result<std::vector<StoredFile>> review_damage();
    [[nodiscard]] bool rescue_stores();

    ScrubberParts parts_;
    BlockSource source_;
    Findings findings_;
    Clock::time_point next_read_;
    Clock::time_point next_save_;
    Clock::time_point next_repair_;
    Clock::duration repair_gap_{};
    bool is_rescuing_ = false;

    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    bool is_stopping_ = false;
    std::function<void()> give_up_;
    std::thread thread_;
};

}  // namespace sanquan::node
