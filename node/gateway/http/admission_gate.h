// Who may connect and ask how often: connection caps and the anonymous budget, per remote address.
//
// At a cap the newcomer takes the seat of the connection that has waited longest for its client, of the address that
// holds most: whoever opens connections and does nothing with them cannot keep others out. Nor can event streams, which
// are connections with a cap of their own. Thread-safe; the table of addresses is bounded, and an address that has been
// quiet leaves it.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <utility>

namespace sanquan::node {

// What one token pays of what a request sends, reads from the stores (ledger/state/read_meter.h) and is answered.
constexpr double kReadBytesPerToken = 64U << 10U;

class AdmissionGate {
  public:
    struct Limits {
        std::size_t connections_max;
        std::size_t connections_per_address_max;
        std::size_t event_streams_per_address_max;
        double requests_per_second;
        double burst;
        std::size_t event_streams_max = 256;
        std::size_t body_bytes_max = 256U << 20U;
        double member_factor = 20;  // how much more work an organisation may cause than an address
    };
    using Clock = std::chrono::steady_clock;

    explicit AdmissionGate(const Limits& limits) : limits_(limits) {}

    // A connection's place among those that are counted; given back at its end.
    class Seat {
      public:
        Seat() = default;
        Seat(AdmissionGate& gate, std::uint64_t number) : gate_(&gate), number_(number) {}
        Seat(Seat&& other) noexcept
            : gate_(std::exchange(other.gate_, nullptr)), number_(other.number_) {}
        Seat& operator=(Seat&&) = delete;
        ~Seat() {
            if (gate_ != nullptr) {
                gate_->leave(number_);
            }
        }
        explicit operator bool() const { return gate_ != nullptr; }
        // While the node works for the client, nobody takes the seat.
        void set_busy(bool busy) { gate_->queue_up(number_, busy ? nullptr : &Entry::waiting); }
        // While the client waits for the ledger, the seat is taken only when nobody waits for a client.
        void wait_for_ledger() { gate_->queue_up(number_, &Entry::served); }
        // Whether the connection may become an event stream, which it is until its end; false when its address has as
        // many as it may. At the cap of all it takes the place of the oldest stream of the address that has most.
        bool begin_stream() { return gate_->begin_stream(number_); }

      private:
        AdmissionGate* gate_ = nullptr;
        std::uint64_t number_ = 0;
    };

    // Counts a connection; false when a cap is reached and all others are busy. `evict`, called on any thread when a
    // newcomer takes the seat, has to end the connection soon.
    [[nodiscard]] Seat enter(const std::string& address, std::function<void()> evict);

    // Further bytes of a request body that is being read, among those of all requests and, up to a quarter, of the
    // address; taking none always succeeds.
    bool take_body(const std::string& address, std::size_t bytes);
    void give_body(const std::string& address, std::size_t bytes);

    // Takes one token of the address's budget; false when it is empty.
    bool spend(const std::string& address, Clock::time_point now);
    // Whether spend() would find a token.
    bool can_spend(const std::string& address, Clock::time_point now);
    // Takes what a piece of work has cost, into debt if need be, at most as much as the budget holds.
    void charge(const std::string& address, double tokens, Clock::time_point now);
    // The same for an organisation that has proved who it is, with `member_factor` times the budget.
    bool member_can_spend(const std::string& organisation, Clock::time_point now);
    void charge_member(const std::string& organisation, double tokens, Clock::time_point now);

  private:
    // turn -> seat, the longest waiting first
    using Queue = std::map<std::uint64_t, std::uint64_t>;
    struct Entry {
        std::size_t connections = 0;
        Queue waiting;  // for their clients
        Queue served;   // for the ledger
        std::size_t body_bytes = 0;
        double tokens = 0;
        Clock::time_point filled{};
        bool known = false;
    };
    struct Taken {
        std::string address;
        std::function<void()> evict;
        std::uint64_t turn;  // when it began to wait for its client
    };
    Entry& entry(const std::string& address);
    void leave(std::uint64_t seat);
    // nullptr: nobody takes the seat.
    void queue_up(std::uint64_t seat, Queue Entry::* queue);
    bool begin_stream(std::uint64_t seat);
    // Frees a seat; its evict, empty when another has taken it.
    std::function<void()> release(std::uint64_t seat);
    // Frees the longest waiting seat of that queue; its evict, empty when nobody waits there.
    std::function<void()> take_from(Entry& one, Queue Entry::* queue);
    // The address with most connections of those that have somebody in the queue.
    Entry& largest(Queue Entry::* queue);
    // The entry with its budget filled up to now.
    Entry& filled(const std::string& address, double factor, Clock::time_point now);

    const Limits limits_;
    std::mutex mutex_;
    std::uint64_t next_seat_ = 1;
    std::uint64_t next_turn_ = 1;
    std::map<std::uint64_t, Taken> seats_;
    std::map<std::string, Entry> entries_;
    std::map<std::uint64_t, std::string> streams_;  // seat -> address
    std::size_t body_bytes_ = 0;
};

}  // namespace sanquan::node
