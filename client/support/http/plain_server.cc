#include "client/support/http/plain_server.h"

#include <chrono>
#include <cstddef>
#include <deque>
#include <memory>
#include <stop_token>
#include <string>
#include <utility>

#include "client/support/http/server_loop.h"

namespace sanquan::inline support {
namespace {

using PlainHandler = std::function<ServerResponse(const ServerRequest&)>;

// BOUND: the oldest connection makes room, so idlers cannot lock a monitor out.
constexpr std::size_t kPlainConnectionsMax = 64;
constexpr RequestLimits kPlainLimits{.head_bytes = 8U << 10U, .timeout = std::chrono::seconds(10)};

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

class PlainServer final : public ServerLoop {
  public:
    PlainServer(TcpAcceptor acceptor, PlainHandler handler, std::stop_token stop)
        : ServerLoop(std::move(acceptor), Threads::kShared),
          handler_(std::move(handler)),
          stop_(std::move(stop)) {}

  private:
    bool tick(SteadyTime now) override {
        for (const auto& connection : connections_) {
            connection->tick(now);
        }
        return !stop_.stop_requested();
    }

    void admit(std::unique_ptr<Arrival> arrival) override {
        std::erase_if(connections_, [](const auto& connection) { return connection->is_closed(); });
        if (connections_.size() >= kPlainConnectionsMax) {
            connections_.front()->close({});
        }
        connections_.push_back(
            std::make_shared<PlainConnection>(std::move(arrival->socket), handler_));
        connections_.back()->await_request();
    }

    PlainHandler handler_;
    std::stop_token stop_;
    std::deque<std::shared_ptr<PlainConnection>> connections_;  // oldest first
};

}  // namespace

Result<std::jthread> start_plain_server(
    const client::HostPort& place, std::function<ServerResponse(const ServerRequest&)> handler) {
    const auto context = std::make_shared<boost::asio::io_context>(1);
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(*context, place));
    // ORDER: even an acceptor that was moved from must end before its context, so the thread takes it by pointer.
    const auto serve = [context](std::stop_token stop, std::unique_ptr<TcpAcceptor> own,
                                 PlainHandler answer) {
        PlainServer(std::move(*own), std::move(answer), std::move(stop)).run();
    };
    return std::jthread(serve, std::make_unique<TcpAcceptor>(std::move(acceptor)),
                        std::move(handler));
}

}  // namespace sanquan::inline support
