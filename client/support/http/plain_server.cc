#include "client/support/http/plain_server.h"

#include <boost/asio/executor_work_guard.hpp>
#include <chrono>
#include <cstddef>
#include <deque>
#include <memory>
#include <stop_token>
#include <string>
#include <utility>

#include "client/support/http/connection.h"

namespace sanquan::inline support {
namespace {

using PlainHandler = std::function<ServerResponse(const ServerRequest&)>;

// BOUND: the oldest connection makes room, so idlers cannot lock a monitor out.
constexpr std::size_t kPlainConnectionsMax = 64;
constexpr RequestLimits kPlainLimits{.head_bytes = 8U << 10U, .timeout = std::chrono::seconds(10)};
constexpr std::chrono::milliseconds kPlainTick{100};

class PlainConnection final : public HttpConnection {
  public:
    PlainConnection(TcpSocket accepted, const PlainHandler& handler)
        : HttpConnection(std::move(accepted), {}, kPlainLimits), handler_(handler) {}

    void await_request() {
        read_request([this] { respond(); });
    }

    void tick(SteadyTime now) {
        if (now > deadline()) {
            close({});
        }
    }

  private:
    void respond() {
        const auto& refused = refusal();
        const ServerResponse response =
            refused ? ServerResponse{.status = refused->status} : handler_(take_request());
        answer_ =
            make_answer(response.status, response.headers, response.text.size(), response.text);
        send(answer_, kPlainLimits.timeout,
             [this] { is_kept_alive() ? await_request() : close({}); });
    }

    const PlainHandler& handler_;
    std::string answer_;
};

class PlainServer {
  public:
    explicit PlainServer(PlainHandler handler) : handler_(std::move(handler)) {}

    Status listen(const client::HostPort& place) {
        SANQUAN_TRY_ASSIGN(acceptor_, open_acceptor(context_, place));
        return {};
    }

    void run(const std::stop_token& stop) {
        const auto busy = boost::asio::make_work_guard(context_);
        while (!stop.stop_requested()) {
            if (!is_accepting_) {
                accept();
            }
            context_.run_for(kPlainTick);
            for (const auto& connection : connections_) {
                connection->tick(std::chrono::steady_clock::now());
            }
        }
    }

  private:
    void accept() {
        is_accepting_ = true;
        acceptor_.async_accept([this](const boost::system::error_code& error, TcpSocket socket) {
            // After an error, such as a lack of descriptors, the next tick tries again.
            is_accepting_ = false;
            if (!error) {
                admit(std::move(socket));
                accept();
            }
        });
    }

    void admit(TcpSocket socket) {
        std::erase_if(connections_, [](const auto& connection) { return connection->is_closed(); });
        if (connections_.size() >= kPlainConnectionsMax) {
            connections_.front()->close({});
        }
        connections_.push_back(std::make_shared<PlainConnection>(std::move(socket), handler_));
        connections_.back()->await_request();
    }

    PlainHandler handler_;
    boost::asio::io_context context_{1};
    TcpAcceptor acceptor_{context_.get_executor()};
    std::deque<std::shared_ptr<PlainConnection>> connections_;  // oldest first
    bool is_accepting_ = false;
};

}  // namespace

Result<std::jthread> start_plain_server(
    const client::HostPort& place, std::function<ServerResponse(const ServerRequest&)> handler) {
    const auto server = std::make_shared<PlainServer>(std::move(handler));
    SANQUAN_TRY(server->listen(place));
    return std::jthread([server](const std::stop_token& stop) { server->run(stop); });
}

}  // namespace sanquan::inline support
