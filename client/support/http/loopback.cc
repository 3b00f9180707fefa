#include "client/support/http/loopback.h"

#include <chrono>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "client/support/http/blocking_connection.h"
#include "client/support/http/local_user.h"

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

}  // namespace

bool names_this_machine(const ServerRequest& request) {
    const std::string& host = request.header("host");
    const std::string name = host.substr(0, host.find(':'));
    return (name == "127.0.0.1" || name == "localhost") &&
           host.find_first_not_of(":0123456789", name.size()) == std::string::npos;
}

Status serve_loopback(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(LocalConnection&)>& on_connection,
                      std::size_t connections_max,
                      std::optional<std::string_view> streamed_prefix) {
    boost::asio::io_context listening;
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(listening, {"127.0.0.1", port}));
    const auto local = acceptor.local_endpoint();
    on_listening(local.port());
    std::mutex turn;
    const auto work = [&] {
        while (true) {
            try {
                std::unique_lock lock(turn);
                boost::asio::io_context context(1);
                TcpSocket socket(context.get_executor());
                boost::asio::ip::tcp::endpoint remote;
                acceptor.accept(socket, remote);
                lock.unlock();
                on_connection(*std::make_shared<LoopbackConnection>(
                    std::move(socket), remote, end_of(local), blocking_limits(streamed_prefix)));
            } catch (const boost::system::system_error&) {
                // The process is out of descriptors until another connection ends.
                std::this_thread::sleep_for(std::chrono::seconds(1));
            }
        }
    };
    std::vector<std::jthread> workers(connections_max);
    for (auto& worker : workers) {
        worker = std::jthread(work);
    }
    return {};
}

}  // namespace sanquan::inline support
