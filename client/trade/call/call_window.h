// Counts the answers that a buyer has received from one listing, and so decides how far it may sign ahead.
//
// It is a file that all commands of a profile map into memory, so they share one window, and a kill loses nothing.
// A power cut may lose the latest counts. The buyer then signs too little, never too much. Any thread.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "client/support/open_file.h"
#include "ledger/base/ids.h"

namespace sanquan::trade {

// A call that wants a place in the window. Meters are numbered from 1, in the order in which they were opened.
struct PlaceRequest {
    std::uint64_t meter = 0;
    std::string id;              // the user's own, or empty
    std::uint64_t request = 0;   // a digest; without an id, it finds the same call that was cut
    std::uint64_t answered = 0;  // calls of this process so far
    bool must_rise = false;      // the seller found the total too low
    TimeMs now = {};
    bool was_received = false;  // only the stored answer is wanted, so it needs no room
};

enum class WindowRoom {
    kTaken,
    kBusy,  // wait for a running call
    kMeterChanged,
    kMeterFull,
    kWindowFull,  // of calls whose answers never came
};

struct WindowPlace {
    WindowRoom room = WindowRoom::kBusy;
    std::string id = {};
    std::uint64_t total = 0;  // to sign
    std::uint64_t meter = 0;
    TimeMs first_sent = {};
    bool may_be_paid = false;  // an earlier attempt may have reached the seller
    int slot = -1;             // none for a call whose answer was received before
};

enum class CallOutcome {
    kReceived,
    kReceivedEarlierPaid,  // an earlier meter paid for it
    kKnown,                // the answer adds nothing that this buyer paid for and lacked
    kNotCharged,
    kUnknown,  // the call keeps its place until it is repeated
    kLost,     // the seller no longer has the answer, so the place stays taken
};

class CallWindow {
  public:
    // kIo.
    static Result<std::unique_ptr<CallWindow>> open(const std::filesystem::path& file);
    struct Shared;
    CallWindow(OpenFile file, Shared* shared, std::uint64_t owner);
    ~CallWindow();
    CallWindow(const CallWindow&) = delete;
    CallWindow& operator=(const CallWindow&) = delete;

    struct MeterTerms {
        std::uint64_t meter = 0;
        std::uint64_t calls = 0;  // that may be signed for; 0 once the meter has ended
        std::uint64_t window = 0;
        std::uint64_t previous_claimed = 0;
    };
    // May be repeated. With a new number, what the previous meter paid for in vain narrows the window.
    void use_meter(const MeterTerms& terms);

    // SECURITY: the total covers the calls that are answered, running or cut, plus at most as many as were answered.
    // The seller chooses the window, so the window can only lower the total. Both bounds hold over all meters.
    WindowPlace take(const PlaceRequest& wanted);
    void leave(const WindowPlace& place, CallOutcome outcome);
    // Until a call of this process leaves its place, or another process may have left one.
    void wait();

    // The answers that the present meter paid for.
    std::uint64_t received();
    // Paid calls without an answer, if the present meter closes at `claimed`. Running calls are expected to get theirs.
    std::uint64_t unanswered(std::uint64_t claimed);
    // Calls that earlier meters paid for, although none of them was answered, is running or was cut.
    std::uint64_t overcharged();
    // The user accepts the loss, and gets the whole window again with the next meter.
    void write_off();

  private:
    class Turn;
    [[nodiscard]] bool is_running(std::uint64_t owner) const;
    [[nodiscard]] std::uint64_t count_running() const;
    bool take_again(const PlaceRequest& wanted, WindowPlace& place);
    void take_new(const PlaceRequest& wanted, WindowPlace& place);

    OpenFile file_;
    Shared* shared_;
    std::uint64_t owner_;
    std::mutex mutex_;
    std::condition_variable left_;
};

}  // namespace sanquan::trade
