#include "client/support/http/server_loop.h"

#include <stdexcept>
#include <utility>

namespace sanquan::inline support {

ServerLoop::ServerLoop(TcpAcceptor acceptor, Threads threads)
    : acceptor_(std::move(acceptor)), threads_(threads), timer_(context()) {}

void ServerLoop::run() {
    keep_ticking();
    context().run();
    stop_accepting();
}

void ServerLoop::keep_ticking() {
    constexpr std::chrono::milliseconds kTickInterval{100};
    if (!tick(std::chrono::steady_clock::now())) {
        context().stop();
        return;
    }
    accept();
    timer_.expires_after(kTickInterval);
    timer_.async_wait([this](const boost::system::error_code&) { keep_ticking(); });
}

// After any failure, such as a lack of descriptors or threads, the next tick tries again.
void ServerLoop::accept() {
    if (is_accepting_ || !acceptor_.is_open() || is_full()) {
        return;
    }
    std::unique_ptr<Arrival> arrival;
    try {
        auto own =
            threads_ == Threads::kOwn ? std::make_unique<boost::asio::io_context>(1) : nullptr;
        TcpSocket socket((own ? *own : context()).get_executor());
        arrival = std::make_unique<Arrival>(Arrival{std::move(own), std::move(socket)});
    } catch (const std::runtime_error&) {
        return;
    }
    is_accepting_ = true;
    Arrival& next = *arrival;
    auto accepted = [this,
                     held = std::move(arrival)](const boost::system::error_code& error) mutable {
        is_accepting_ = false;
        if (!error && acceptor_.is_open()) {
            take(std::move(held));
        }
    };
    acceptor_.async_accept(next.socket, next.remote, std::move(accepted));
}

void ServerLoop::take(std::unique_ptr<Arrival> arrival) {
    try {
        admit(std::move(arrival));
    } catch (const std::runtime_error&) {
        return;
    }
    accept();
}

}  // namespace sanquan::inline support
