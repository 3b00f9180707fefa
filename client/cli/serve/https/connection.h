// One buyer's connection: it reads a request, hands it to its handler, and sends the answer.
//
// Only the network thread touches it. It has no timers of its own; the server calls tick() several times a second.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "client/cli/serve/https/call_handler.h"
#include "client/cli/serve/https/origin_pool.h"

namespace sanquan::cli {

// What all connections share.
struct ServerParts final : NetworkThread {
    static constexpr std::size_t kHandlerThreads = 16;
    static constexpr std::size_t kRenewalThreads = 4;
    static constexpr std::size_t kReaderThreads = 16;

    void offload(Workers workers, std::function<void()> work, std::function<void()> done) override;
    void forward(const Origin& origin, std::string request, std::chrono::milliseconds timeout,
                 OriginReply reply) override {
        origins.forward(origin, std::move(request), timeout, std::move(reply));
    }

    std::function<ServerResponse(const ServerRequest&)> handler;
    boost::asio::ssl::context tls{boost::asio::ssl::context::tls_server};
    boost::asio::io_context network{1};
    boost::asio::thread_pool handlers{kHandlerThreads};
    boost::asio::thread_pool renewals{kRenewalThreads};
    boost::asio::thread_pool readers{kReaderThreads};
    OriginPool origins{network};
    std::unique_ptr<CallHandler> calls;
};

class BuyerConnection : public std::enable_shared_from_this<BuyerConnection> {
  public:
    using Socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp,
                                                    boost::asio::io_context::executor_type>;

    BuyerConnection(ServerParts& parts, Socket socket, std::string peer);

    void start();
    // Enforces the deadlines, and asks for a new permission when one is due.
    void tick(SteadyTime now);
    // A running download is reset, so that the bytes which wait in the kernel are dropped too.
    void close(const Error& reason);

    [[nodiscard]] bool is_closed() const { return closed_; }
    // Whether it is neither waiting for the handler nor sending a file.
    [[nodiscard]] bool is_idle() const { return !handling_ && !body_; }
    [[nodiscard]] const std::string& peer() const { return peer_; }

  private:
    using Step = void (BuyerConnection::*)();

    // The completion of a network operation: it goes on with `next`, or closes the connection.
    auto then(Step next);
    // Runs `work` on a worker, and then `done` on the network thread unless the connection has closed.
    void offload(NetworkThread::Workers workers, std::function<void()> work,
                 std::function<void()> done);
    void write(Step next);

    void await_request();
    void parse_request();
    void handle_request();
    void handle_call(ServerRequest request);
    void respond(ServerResponse response);
    void read_piece();
    void accept_piece(const Result<std::size_t>& count);
    void send_piece();
    void count_piece();
    void renew();
    void end_body(const Status& outcome);
    void finish_response();

    ServerParts& parts_;
    boost::asio::ssl::stream<Socket> stream_;
    std::string peer_;
    std::optional<boost::beast::http::request_parser<boost::beast::http::string_body>> parser_;
    std::string input_;
    std::size_t input_bytes_ = 0;
    std::string output_;
    std::size_t output_bytes_ = 0;
    SteadyTime deadline_;
    bool closed_ = false;
    bool handling_ = false;
    bool keep_alive_ = false;

    std::shared_ptr<StreamedBody> body_;
    std::uint64_t body_bytes_ = 0;
    std::uint64_t sent_bytes_ = 0;
    SteadyTime permitted_until_;
    SteadyTime renewal_due_;
    bool paused_ = false;
};

}  // namespace sanquan::cli
