// One TLS 1.3 connection to a node, as coroutines; only HttpClient, NodeLines and BulkSubmitter use it.
//
// Belongs to one io_context that one thread runs.
#pragma once

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/ssl/ssl_stream.hpp>
#include <chrono>
#include <memory>
#include <vector>

#include "client/lib/http_client.h"
#include "client/lib/web_proxy.h"
#include "ledger/base/bytes.h"

namespace sanquan::client {

// How this library's coroutines wait: an error comes back as a value, not as an exception.
inline constexpr auto kWait = boost::asio::as_tuple(boost::asio::use_awaitable);

// How a server is recognised.
struct ServerTrust {
    boost::asio::ssl::context context{boost::asio::ssl::context::tls_client};  // TLS 1.3 only
    std::vector<Bytes> roots;  // of the CA file, in PEM; none when the pin decides
};

// The pin of `node`, else its CA file. kIo, kBadEncoding (CA file), kInternal.
Result<std::shared_ptr<ServerTrust>> make_server_trust(const NodeAddress& node);

class Connection {
  public:
    using Deadline = std::chrono::steady_clock::time_point;
    using Request = boost::beast::http::request<boost::beast::http::string_body>;
    using Stream = boost::beast::ssl_stream<boost::beast::tcp_stream>;

    Connection(boost::asio::io_context& context, NodeAddress node,
               std::shared_ptr<ServerTrust> trust);

    // Resolves, connects, shakes hands and checks the server's key or certificate before a byte is sent. kUnreachable also
    // when the deadline passes: nothing was asked yet. A second way (web_proxy.h) gets as much time as the first.
    boost::asio::awaitable<Status> open(Deadline deadline);
    // What the last open() spent on a way that failed.
    [[nodiscard]] Deadline::duration time_lost() const { return time_lost_; }
    // Sends and reads one answer; the connection is closed afterwards if either side asked for it.
    // The deadline moves on while the answer keeps arriving.
    boost::asio::awaitable<Result<HttpResponse>> exchange(Request request, Deadline deadline);
    // Sends the requests in one piece. The caller must then receive() every answer, or close. A failure of either closes.
    boost::asio::awaitable<Status> send_all(std::vector<Request> requests, Deadline deadline);
    boost::asio::awaitable<Result<HttpResponse>> receive(Deadline deadline, bool is_head = false);
    [[nodiscard]] bool is_open() const { return stream_ != nullptr; }
    void close();

    Stream& stream() { return *stream_; }
    boost::beast::flat_buffer& buffer() { return buffer_; }

    // The request as it goes on the wire, with Host and keep-alive.
    [[nodiscard]] Request make(const HttpRequest& request) const;

  private:
    boost::asio::awaitable<Result<boost::asio::ip::tcp::resolver::results_type>> resolve(
        HostPort server, Deadline deadline);
    boost::asio::awaitable<Status> connect(HostPort server, Deadline deadline);
    boost::asio::awaitable<Status> open_tunnel(std::string authorization);
    boost::asio::awaitable<Status> shake_hands();

    boost::asio::io_context& context_;
    NodeAddress node_;
    std::shared_ptr<ServerTrust> trust_;
    std::unique_ptr<Stream> stream_;
    boost::beast::flat_buffer buffer_;
    Deadline::duration time_lost_{};
    unsigned proxy_status_ = 0;  // of the answer to CONNECT
};

// The library's error as one of ours: kTimeout, kBadAnswer, kUnreachable; `what` names the step.
Error network_error(const NodeAddress& node, const boost::system::error_code& error,
                    std::string_view what);

}  // namespace sanquan::client
