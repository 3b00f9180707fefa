// The loop of every server here: it accepts connections, and ticks ten times a second. A server adds only its own limits.
//
// Everything runs on the thread that calls run().
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <memory>

#include "client/support/http/connection.h"

namespace sanquan::inline support {

// ORDER: a socket, and the connection that takes it, end before their context.
struct Arrival {
    std::unique_ptr<boost::asio::io_context> own_context;
    TcpSocket socket;
    boost::asio::ip::tcp::endpoint remote = {};
};

class ServerLoop {
  public:
    // Where connections run. One with a thread of its own arrives with a context of its own.
    enum class Threads : std::uint8_t { kShared, kOwn };

    ServerLoop(TcpAcceptor acceptor, Threads threads);
    virtual ~ServerLoop() = default;

    // Runs the acceptor's context until a tick ends it.
    void run();

  protected:
    virtual void admit(std::unique_ptr<Arrival> arrival) = 0;
    // Returns whether the loop goes on.
    virtual bool tick(std::chrono::steady_clock::time_point /*now*/) { return true; }
    // While it is true, connections wait in the listen queue.
    [[nodiscard]] virtual bool is_full() const { return false; }

    // Each tick calls it too.
    void accept();
    void stop_accepting() { acceptor_.close(); }
    boost::asio::io_context& context() { return acceptor_.get_executor().context(); }

  private:
    void keep_ticking();
    void take(std::unique_ptr<Arrival> arrival);

    TcpAcceptor acceptor_;
    Threads threads_;
    boost::asio::steady_timer timer_;
    bool is_accepting_ = false;
};

}  // namespace sanquan::inline support
