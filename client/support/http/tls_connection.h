// One connection of the TLS server: it reads a request, hands it to its handler, and sends the answer.
//
// Only the network thread touches it. It has no timers of its own; the server calls tick() several times a second.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <string>

#include "client/support/http/async_handler.h"
#include "client/support/http/connection.h"
#include "client/support/http/origin_pool.h"

namespace sanquan::inline support {

// What all connections share.
struct ServerParts final : NetworkThread {
    static constexpr std::size_t kHandlerThreads = 16;
    static constexpr std::size_t kRenewalThreads = 4;
    static constexpr std::size_t kReaderThreads = 16;

    explicit ServerParts(const ServerSettings& given) : settings(given) {}

    void offload(Workers workers, std::function<void()> work, std::function<void()> done) override;
    void forward(const Origin& origin, std::string request, std::chrono::milliseconds timeout,
                 OriginReply reply) override {
        origins.forward(origin, std::move(request), timeout, std::move(reply));
    }

    const ServerSettings& settings;
    boost::asio::ssl::context tls{boost::asio::ssl::context::tls_server};
    boost::asio::io_context network{1};
    boost::asio::thread_pool handlers{kHandlerThreads};
    boost::asio::thread_pool renewals{kRenewalThreads};
    boost::asio::thread_pool readers{kReaderThreads};
    OriginPool origins{network, settings.async.origin_answer_bytes_max};
    std::unique_ptr<AsyncHandler> async_handler;
    std::uint64_t connections_made = 0;
};

class TlsConnection final : public HttpConnection {
  public:
    TlsConnection(ServerParts& parts, TcpSocket accepted, std::string address);

    void start();
    // Enforces the deadlines, and asks for a new permission when one is due.
    void tick(SteadyTime now);
    // A running download is reset, so that the bytes which wait in the kernel are dropped too.
    void close(const Error& reason) override;

    // Whether it is neither waiting for the handler nor sending a file.
    [[nodiscard]] bool is_idle() const { return !handling_ && !body_; }
    // The size of the body that waits for the handler.
    [[nodiscard]] std::size_t handled_bytes() const { return handled_bytes_; }

  private:
    // Runs `work` on a worker, and then `done` on the network thread unless the connection has closed.
    void offload(NetworkThread::Workers workers, std::function<void()> work,
                 std::function<void()> done);
    void write(Next next);
    bool is_draining();

    void await_request();
    void handle_request();
    void respond(ServerResponse response);
    void read_piece();
    void accept_piece(const Result<std::size_t>& count);
    void send_piece();
    void count_piece();
    void renew();
    void end_body(const Status& outcome);
    void finish_response();

    ServerParts& parts_;
    std::uint64_t number_ = ++parts_.connections_made;
    std::string output_;
    std::size_t output_bytes_ = 0;
    std::size_t handled_bytes_ = 0;
    bool handling_ = false;

    std::shared_ptr<StreamedBody> body_;
    std::uint64_t body_bytes_ = 0;
    std::uint64_t sent_bytes_ = 0;
    SteadyTime permitted_until_;
    SteadyTime renewal_due_;
    bool paused_ = false;
};

}  // namespace sanquan::inline support
