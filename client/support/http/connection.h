// HTTP/1.1 on one accepted socket, with or without TLS: the only code that parses requests and writes the heads of answers.
//
// One operation runs at a time, on the thread of the socket's context. If it fails, the connection closes and `next` is not
// called. There are no timers here; whoever runs the context enforces deadline().
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "client/lib/host_port.h"
#include "client/support/http/request.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

using TcpSocket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;
using TcpAcceptor = boost::asio::basic_socket_acceptor<boost::asio::ip::tcp,
                                                       boost::asio::io_context::executor_type>;

// kAddressInUse.
Result<TcpAcceptor> open_acceptor(boost::asio::io_context& context, const client::HostPort& place);

// A download needs several descriptors, and the usual soft limit is 1,024.
void raise_descriptor_limit();

// Fields of the same name, which Beast lists next to each other, are joined with commas.
void append_field(HeaderList& headers, std::string_view name, std::string_view value);

struct RequestLimits {
    std::uint32_t head_bytes = 0;
    std::size_t body_bytes = 0;
    std::string_view body_prefix = {};  // a body is read only if the target begins with this
    std::chrono::seconds timeout =
        {};  // for the handshake, a request's head, silence in its body, and the shutdown
    // A streamed body is left for receive_body(), and has a limit of its own.
    IsStreamed is_streamed = {};
    std::size_t streamed_bytes = 0;
};

class HttpConnection : public std::enable_shared_from_this<HttpConnection> {
  public:
    HttpConnection(TcpSocket socket, std::string peer, const RequestLimits& limits);
    HttpConnection(const HttpConnection&) = delete;
    HttpConnection& operator=(const HttpConnection&) = delete;
    virtual ~HttpConnection() = default;

    virtual void close(const Error& reason);

    [[nodiscard]] bool is_closed() const { return !socket_.is_open(); }
    [[nodiscard]] const std::string& peer() const { return peer_; }
    // The bytes that have come of a body which is not complete yet.
    [[nodiscard]] std::size_t pending_body_bytes() const {
        return parser_ ? parser_->get().body().size() : 0;
    }

  protected:
    using Next = std::function<void()>;

    struct Refusal {
        unsigned status = 0;
        Error error;
    };

    void start_tls(boost::asio::ssl::context& tls, Next next);
    // Closes the connection once the peer has, so that no reset destroys the answer before it is read.
    void end_tls();
    void read_request(Next next);
    // Fills all of `buffer`, which is at most unread_body_bytes() long, within one timeout.
    void receive_body(std::span<char> buffer, Next next);
    [[nodiscard]] std::size_t unread_body_bytes() const { return unread_body_bytes_; }
    // `bytes` must stay valid until `next` is called. The timeout begins anew with each progress.
    void send(std::string_view bytes, std::chrono::seconds timeout, Next next);

    // Why the request that was read is malformed or too large.
    [[nodiscard]] const std::optional<Refusal>& refusal() const { return refusal_; }
    ServerRequest take_request();
    // The head, and `text` as the start of a body of `length` bytes. Without a length, the body ends with the connection.
    std::string make_answer(unsigned status, const HeaderList& headers,
                            std::optional<std::uint64_t> length, std::string_view text);
    // Whether another request may follow the answer.
    [[nodiscard]] bool is_kept_alive() const { return keep_alive_; }

    [[nodiscard]] std::chrono::steady_clock::time_point deadline() const { return deadline_; }
    void set_timeout(std::chrono::seconds timeout);
    TcpSocket& socket() { return socket_; }

  private:
    auto then(Next next);
    void discard_input();
    void parse_request();
    void judge_request(const boost::system::error_code& error);
    [[nodiscard]] bool takes_body() const;
    [[nodiscard]] bool streams_body() const;
    boost::system::error_code judge_length();
    bool must_invite_body();

    TcpSocket socket_;
    std::optional<boost::asio::ssl::stream<TcpSocket&>> tls_;
    std::string peer_;
    RequestLimits limits_;
    std::optional<boost::beast::http::request_parser<boost::beast::http::string_body>> parser_;
    Next on_request_;
    std::optional<Refusal> refusal_;
    std::string input_;
    std::size_t input_bytes_ = 0;
    std::size_t unread_body_bytes_ = 0;
    std::chrono::steady_clock::time_point deadline_;
    std::chrono::steady_clock::time_point head_arrived_;
    bool has_begun_body_ = false;
    bool keep_alive_ = true;
};

}  // namespace sanquan::inline support
