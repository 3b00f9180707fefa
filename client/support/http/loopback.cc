#include "client/support/http/loopback.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <memory>
#include <thread>
#include <utility>

#include "client/support/http/blocking_connection.h"
#include "client/support/http/local_user.h"
#include "client/support/http/server_loop.h"

namespace sanquan::inline support {
namespace {

SocketEnd end_of(const boost::asio::ip::tcp::endpoint& end) {
    return {end.address().to_v4().to_uint(), end.port()};
}

class LoopbackConnection final : public BlockingConnection {
  public:
    LoopbackConnection(TcpSocket accepted, const boost::asio::ip::tcp::endpoint& remote,
                       SocketEnd local, const RequestLimits& limits)
        : BlockingConnection(std::move(accepted), remote.address().to_string(), limits),
          ends_{end_of(remote), local} {}

    [[nodiscard]] bool is_own_user() const override { return is_own_connection(ends_); }

  private:
    SocketEnds ends_;
};

// Its threads last as long as the process, because a child that a handler starts may end with its thread.
class LoopbackLoop final : public ServerLoop {
  public:
    LoopbackLoop(TcpAcceptor acceptor, std::size_t threads, std::function<void(Arrival&)> serve)
        : ServerLoop(std::move(acceptor), Threads::kOwn),
          serve_(std::move(serve)),
          free_threads_(threads),
          pool_(threads) {}

  private:
    [[nodiscard]] bool is_full() const override { return free_threads_ == 0; }

    void admit(std::unique_ptr<Arrival> arrival) override {
        --free_threads_;
        boost::asio::post(pool_, [this, own = std::move(arrival)] {
            serve_(*own);
            boost::asio::post(context(), [this] {
                ++free_threads_;
                accept();
            });
        });
    }

    std::function<void(Arrival&)> serve_;
    std::size_t free_threads_;
    boost::asio::thread_pool pool_;
};

}  // namespace

bool names_this_machine(const ServerRequest& request) {
    const std::string& host = request.header("host");
    const std::string name = host.substr(0, host.find(':'));
    return (name == "127.0.0.1" || name == "localhost") &&
           host.find_first_not_of(":0123456789", name.size()) == std::string::npos;
}

Status serve_loopback(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(LocalConnection&)>& on_connection,
                      std::size_t connections_max, IsStreamed is_streamed) {
    boost::asio::io_context listening;
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(listening, {"127.0.0.1", port}));
    const auto local = acceptor.local_endpoint();
    on_listening(local.port());
    const auto serve = [&](Arrival& arrival) {
        try {
            on_connection(*std::make_shared<LoopbackConnection>(std::move(arrival.socket),
                                                                arrival.remote, end_of(local),
                                                                blocking_limits(is_streamed)));
        } catch (const boost::system::system_error&) {
            // The process is out of descriptors until another connection ends.
            std::this_thread::sleep_for(std::chrono::seconds(1));
        }
    };
    LoopbackLoop(std::move(acceptor), connections_max, serve).run();
    return {};
}

}  // namespace sanquan::inline support
