#include "client/support/http/connection.h"

#include <sys/resource.h>

#include <algorithm>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/status.hpp>
#include <cstring>
#include <tuple>
#include <utility>

namespace sanquan::inline support {
namespace {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using SocketError = boost::system::error_code;

constexpr std::size_t kUsualHeadBytes = 384;
constexpr std::size_t kUsualHeaders = 12;
constexpr std::size_t kBytesPerWrite = 64U << 10U;
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";

}  // namespace

Result<TcpAcceptor> open_acceptor(boost::asio::io_context& context, const client::HostPort& place) {
    const std::string port = std::to_string(place.port);
    try {
        const tcp::endpoint endpoint = *tcp::resolver(context).resolve(place.host, port).begin();
        return TcpAcceptor(context.get_executor(), endpoint);
    } catch (const boost::system::system_error& error) {
        return fail(Code::kAddressInUse,
                    client::host_port(place.host, port) + ": " + error.code().message());
    }
}

void raise_descriptor_limit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &limit);
    }
}

void append_field(HeaderList& headers, std::string_view name, std::string_view value) {
    if (!headers.empty() && boost::beast::iequals(headers.back().first, name)) {
        headers.back().second.append(", ").append(value);
    } else {
        headers.reserve(kUsualHeaders);
        headers.emplace_back(name, value);
    }
}

HttpConnection::HttpConnection(TcpSocket socket, std::string peer, const RequestLimits& limits)
    : socket_(std::move(socket)), peer_(std::move(peer)), limits_(limits) {
    SocketError ignored;
    std::ignore = socket_.set_option(tcp::no_delay(true), ignored);
}

void HttpConnection::close(const Error& /*reason*/) {
    SocketError ignored;
    std::ignore = socket_.close(ignored);
}

void HttpConnection::set_timeout(std::chrono::seconds timeout) {
    deadline_ = std::chrono::steady_clock::now() + timeout;
}

auto HttpConnection::then(Next next) {
    return [self = shared_from_this(), next = std::move(next)](const SocketError& error,
                                                               std::size_t /*count*/ = 0) {
        if (error) {
            self->close({Code::kUnreachable, "the client closed the connection"});
        } else if (!self->is_closed()) {
            next();
        }
    };
}

void HttpConnection::start_tls(boost::asio::ssl::context& tls, Next next) {
    set_timeout(limits_.timeout);
    tls_.emplace(socket_, tls)
        .async_handshake(boost::asio::ssl::stream_base::server, then(std::move(next)));
}

void HttpConnection::end_tls() {
    set_timeout(limits_.timeout);
    tls_.value().async_shutdown([self = shared_from_this()](const SocketError& error) {
        // The shutdown fails if a refused body is still arriving.
        error && self->refusal_ ? self->discard_input() : self->close({});
    });
}

// BOUND: the deadline of the shutdown ends it.
void HttpConnection::discard_input() {
    socket_.async_read_some(boost::asio::buffer(input_), then([this] { discard_input(); }));
}

void HttpConnection::send(std::string_view bytes, std::chrono::seconds timeout, Next next) {
    // Asio asks it before each write.
    const auto next_bytes = [this, timeout](const SocketError& error, std::size_t /*sent*/) {
        set_timeout(timeout);
        return error ? 0 : kBytesPerWrite;
    };
    if (tls_) {
        boost::asio::async_write(*tls_, boost::asio::buffer(bytes), next_bytes,
                                 then(std::move(next)));
    } else {
        boost::asio::async_write(socket_, boost::asio::buffer(bytes), next_bytes,
                                 then(std::move(next)));
    }
}

void HttpConnection::read_request(Next next) {
    set_timeout(limits_.timeout);
    parser_.emplace().header_limit(limits_.head_bytes);
    parser_->body_limit(std::max(limits_.body_bytes, limits_.streamed_bytes));
    input_.resize(limits_.head_bytes);
    has_begun_body_ = false;
    on_request_ = std::move(next);
    parse_request();
}

bool HttpConnection::takes_body() const {
    return std::string_view(parser_->get().target()).starts_with(limits_.body_prefix);
}

bool HttpConnection::streams_body() const {
    return limits_.is_streamed != nullptr && limits_.is_streamed(parser_->get().target());
}

// Which limit holds is known only once the head is.
SocketError HttpConnection::judge_length() {
    const std::uint64_t length = parser_->content_length().value_or(0);
    if (streams_body()) {
        unread_body_bytes_ = length;
        // SECURITY: a web server in front must not see the body end elsewhere than we do.
        return parser_->get().count(http::field::transfer_encoding) > 0
                   ? SocketError(http::error::bad_transfer_encoding)
                   : SocketError();
    }
    parser_->body_limit(limits_.body_bytes);
    return length > limits_.body_bytes ? SocketError(http::error::body_limit) : SocketError();
}

// RFC 9110 section 10.1.1.
bool HttpConnection::must_invite_body() {
    return !std::exchange(has_begun_body_, true) && parser_->get().version() >= 11 &&
           boost::beast::iequals(parser_->get()[http::field::expect], "100-continue");
}

void HttpConnection::receive_body(std::span<char> buffer, Next next) {
    if (must_invite_body()) {
        send(kContinue, limits_.timeout,
             [this, buffer, next = std::move(next)] { receive_body(buffer, next); });
        return;
    }
    set_timeout(limits_.timeout);
    unread_body_bytes_ -= buffer.size();
    const std::size_t early = input_.copy(buffer.data(), std::min(input_bytes_, buffer.size()));
    input_bytes_ -= early;
    std::memmove(input_.data(), &input_[early], input_bytes_);
    const auto rest = boost::asio::buffer(buffer.data(), buffer.size()) + early;
    if (tls_) {
        boost::asio::async_read(*tls_, rest, then(std::move(next)));
    } else {
        boost::asio::async_read(socket_, rest, then(std::move(next)));
    }
}

void HttpConnection::parse_request() {
    SocketError error = http::error::need_more;
    while (input_bytes_ > 0) {
        const bool had_head = parser_->is_header_done();
        const std::size_t used = parser_->put(boost::asio::buffer(input_, input_bytes_), error);
        input_bytes_ -= used;
        std::memmove(input_.data(), &input_[used], input_bytes_);
        if (!error && !had_head && parser_->is_header_done()) {
            head_arrived_ = std::chrono::steady_clock::now();
            error = judge_length();
        }
        if (error || parser_->is_done() || !takes_body() || streams_body()) {
            break;
        }
        error = http::error::need_more;
    }
    if (error != http::error::need_more || input_bytes_ == input_.size()) {
        judge_request(error);
        std::exchange(on_request_, nullptr)();
        return;
    }
    if (parser_->is_header_done()) {
        set_timeout(limits_.timeout);
        if (must_invite_body()) {
            send(kContinue, limits_.timeout, [this] { parse_request(); });
            return;
        }
    }
    auto received = [this, next = then([this] { parse_request(); })](const SocketError& failure,
                                                                     std::size_t count) {
        input_bytes_ += count;
        next(failure);
    };
    const auto space = boost::asio::buffer(input_) + input_bytes_;
    if (tls_) {
        tls_->async_read_some(space, std::move(received));
    } else {
        socket_.async_read_some(space, std::move(received));
    }
}

void HttpConnection::judge_request(const SocketError& error) {
    const auto& message = parser_->get();
    // SECURITY: an unread body must not be taken for the start of the next request.
    keep_alive_ = !error && message.keep_alive() && (parser_->is_done() || streams_body()) &&
                  (message.method() == http::verb::get || message.method() == http::verb::head ||
                   takes_body());
    if (error == http::error::body_limit) {
        refusal_ = Refusal{413, {Code::kTooLong, error.message()}};
    } else if (error == http::error::header_limit || error == http::error::need_more) {
        refusal_ = Refusal{431, {Code::kTooLong, "header limit exceeded"}};
    } else if (error) {
        refusal_ = Refusal{400, {Code::kBadRequest, error.message()}};
    }
}

ServerRequest HttpConnection::take_request() {
    auto& message = parser_->get();
    ServerRequest request{peer_,        message.method_string(),   message.target(),
                          {},           std::move(message.body()), 0,
                          head_arrived_};
    for (const auto& field : message) {
        append_field(request.headers, field.name_string(), field.value());
    }
    return request;
}

std::string HttpConnection::make_answer(unsigned status, const HeaderList& headers,
                                        std::optional<std::uint64_t> length,
                                        std::string_view text) {
    const bool has_content = status != 204 && status != 304;
    const bool has_body = has_content && parser_->get().method() != http::verb::head;
    const std::string_view reason = http::obsolete_reason(http::int_to_status(status));
    keep_alive_ = keep_alive_ && length.has_value() && unread_body_bytes_ == 0;
    has_begun_body_ = true;  // no invitation may follow the answer
    std::string answer;
    answer.reserve(kUsualHeadBytes + text.size());
    answer.append("HTTP/1.1 ").append(std::to_string(status)).append(" ");
    answer.append(reason).append("\r\n");
    for (const auto& [name, value] : headers) {
        answer.append(name).append(": ").append(value).append("\r\n");
    }
    answer.append("Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\n");
    // A handler that gives HEAD no body does not know its length.
    if (length && (has_body || (has_content && *length > 0))) {
        answer.append("Content-Length: ").append(std::to_string(*length)).append("\r\n");
    }
    if (!keep_alive_) {
        answer.append("Connection: close\r\n");
    } else if (parser_->get().version() < 11) {
        answer.append("Connection: keep-alive\r\n");
    }
    answer.append("\r\n").append(has_body ? text : std::string_view());
    return answer;
}

}  // namespace sanquan::inline support
