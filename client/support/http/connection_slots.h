// The places for connections of the public server. Any thread.
//
// When all are taken, the visitor with the most connections loses the one that has waited longest for it.
// So whoever idles, or sends or reads slowly, pushes out only itself.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <string>

namespace sanquan::inline support {

class ConnectionSlots {
  public:
    // In the order in which connections are given up. One that works is never.
    enum class Activity : std::uint8_t { kIdling, kAwaitingClient, kWorking };

    struct Taken {
        std::string visitor;
        int socket = -1;  // -1 once it is cut or closed
        Activity activity = Activity::kIdling;
        std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
    };
    using Slot = std::list<Taken>::iterator;

    explicit ConnectionSlots(std::size_t count) : count_(count) {}

    // Nothing if no connection can make room.
    std::optional<Slot> take(const std::string& visitor, int socket);
    void note(Slot slot, Activity activity);
    // A web server's connection carries one visitor after another.
    void pass_to(Slot slot, const std::string& visitor);
    // ORDER: before the socket is closed, because its number may then become another's.
    void forget_socket(Slot slot);
    void leave(Slot slot);

    // Cuts the idle connections now and the others after `grace`, and waits until all have left.
    void clear(std::chrono::seconds grace);

  private:
    bool make_room();

    std::size_t count_;
    std::mutex mutex_;
    std::condition_variable left_;
    std::list<Taken> taken_;
};

}  // namespace sanquan::inline support
