#include "client/cli/serve/https/connection.h"

#include <netinet/tcp.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/status.hpp>
#include <cstring>

#include "client/lib/call_protocol.h"

namespace sanquan::cli {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using std::chrono::seconds;
using std::chrono::steady_clock;
using SocketError = boost::system::error_code;

constexpr std::size_t kRequestBytesMax = 8'192;
constexpr std::size_t kUsualHeadBytes = 384;
constexpr std::uint64_t kPieceBytes = 64U << 10U;
// BOUND: what the kernel holds unsent. It is still sent if a permission ends just after the last piece.
constexpr int kUnsentBytesMax = 256 << 10;
constexpr seconds kRequestTimeout{10};
constexpr seconds kStalledTimeout{60};
constexpr seconds kRenewalInterval{1};
// A download whose permission has run out sends nothing. It waits this long for a renewal, which another node may give.
constexpr seconds kRenewalGrace{3};

std::string response_head(const ServerResponse& response, bool keep_alive) {
    const auto reason = http::obsolete_reason(http::int_to_status(response.status));
    std::string head;
    head.reserve(kUsualHeadBytes + response.text.size());
    head.append("HTTP/1.1 ").append(std::to_string(response.status)).append(" ");
    head.append(reason.data(), reason.size()).append("\r\n");
    for (const auto& [name, value] : response.headers) {
        head.append(name).append(": ").append(value).append("\r\n");
    }
    head.append("Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\nContent-Length: ");
    head.append(std::to_string(response.body ? response.body_bytes : response.text.size()));
    head.append(keep_alive ? "\r\n\r\n" : "\r\nConnection: close\r\n\r\n");
    return head;
}

bool is_call(const http::request<http::string_body>& message) {
    return std::string_view(message.target()).starts_with(client::kCallsPath);
}

}  // namespace

void ServerParts::offload(Workers workers, std::function<void()> work, std::function<void()> done) {
    asio::thread_pool* pool = &readers;
    if (workers != Workers::kDisk) {
        pool = workers == Workers::kHandlers ? &handlers : &renewals;
    }
    asio::post(*pool, [this, work = std::move(work), done = std::move(done)]() mutable {
        work();
        work = nullptr;
        asio::post(network, std::exchange(done, nullptr));
    });
}

BuyerConnection::BuyerConnection(ServerParts& parts, Socket socket, std::string peer)
    : parts_(parts), stream_(std::move(socket), parts.tls), peer_(std::move(peer)) {}

auto BuyerConnection::then(Step next) {
    return [self = shared_from_this(), next](const SocketError& error, std::size_t /*count*/) {
        if (error) {
            self->close({Code::kUnreachable, "the buyer closed the connection"});
        } else if (!self->closed_) {
            std::invoke(next, *self);
        }
    };
}

void BuyerConnection::offload(NetworkThread::Workers workers, std::function<void()> work,
                              std::function<void()> done) {
    parts_.offload(workers, std::move(work), [self = shared_from_this(), done = std::move(done)] {
        if (!self->closed_) {
            done();
        }
    });
}

void BuyerConnection::write(Step next) {
    const bool is_long = body_ || output_bytes_ > kPieceBytes;
    deadline_ = steady_clock::now() + (is_long ? kStalledTimeout : kRequestTimeout);
    asio::async_write(stream_, asio::buffer(output_, output_bytes_), then(next));
}

void BuyerConnection::start() {
    const int on = 1;
    const int socket = stream_.next_layer().native_handle();
    ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    ::setsockopt(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &kUnsentBytesMax, sizeof kUnsentBytesMax);
    deadline_ = steady_clock::now() + kRequestTimeout;
    stream_.async_handshake(asio::ssl::stream_base::server,
                            [next = then(&BuyerConnection::await_request)](
                                const SocketError& error) { next(error, 0); });
}

void BuyerConnection::await_request() {
    deadline_ = steady_clock::now() + kRequestTimeout;
    parser_.emplace().header_limit(kRequestBytesMax);
    parser_->body_limit(client::kCallBodyBytesMax);
    input_.resize(kRequestBytesMax);
    parse_request();
}

void BuyerConnection::parse_request() {
    SocketError error = http::error::need_more;
    while (input_bytes_ > 0 && parser_) {
        const std::size_t used = parser_->put(asio::buffer(input_, input_bytes_), error);
        input_bytes_ -= used;
        std::memmove(input_.data(), &input_[used], input_bytes_);
        // Only a call's body is read.
        if (error || parser_->is_done() || !is_call(parser_->get())) {
            break;
        }
        error = http::error::need_more;
    }
    if (error == http::error::need_more && input_bytes_ < kRequestBytesMax) {
        stream_.async_read_some(asio::buffer(input_) + input_bytes_,
                                [this, next = then(&BuyerConnection::parse_request)](
                                    const SocketError& failure, std::size_t count) {
                                    input_bytes_ += count;
                                    next(failure, count);
                                });
    } else if (error) {
        keep_alive_ = false;
        respond({.status = error == http::error::body_limit ? 413U : 400U});
    } else {
        handle_request();
    }
}

void BuyerConnection::handle_request() {
    const auto& message = parser_.value().get();
    // Neither an unread body nor the answer to HEAD must be taken for the start of the next message.
    keep_alive_ = message.keep_alive() && parser_->is_done() &&
                  (message.method() == http::verb::get ||
                   (message.method() == http::verb::post && is_call(message)));
    ServerRequest request{peer_,
                          message.method_string(),
                          message.target(),
                          message[http::field::authorization],
                          message[http::field::range],
                          message[http::field::accept_language]};
    handling_ = true;
    deadline_ = steady_clock::now() + kStalledTimeout;
    if (is_call(message)) {
        handle_call(std::move(request));
        return;
    }
    const auto response = std::make_shared<ServerResponse>();
    offload(
        NetworkThread::Workers::kHandlers,
        [this, response, request = std::move(request)] { *response = parts_.handler(request); },
        [this, response] { respond(std::move(*response)); });
}

void BuyerConnection::handle_call(ServerRequest request) {
    auto& message = parser_.value().get();
    request.call_id = message[client::kCallHeader];
    request.retry = message[client::kRetryHeader];
    request.content_type = message[http::field::content_type];
    request.accept = message[http::field::accept];
    request.body = std::move(message.body());
    parts_.calls->answer(std::move(request), [self = shared_from_this()](ServerResponse response) {
        if (!self->closed_) {
            self->respond(std::move(response));
        }
    });
}

void BuyerConnection::respond(ServerResponse response) {
    handling_ = false;
    output_ = response_head(response, keep_alive_) + response.text;
    output_bytes_ = output_.size();
    body_ = std::move(response.body);
    body_bytes_ = response.body_bytes;
    sent_bytes_ = 0;
    permitted_until_ = response.permitted_until;
    renewal_due_ = std::min(steady_clock::now() + kRenewalInterval,
                            permitted_until_ - std::chrono::milliseconds(kRenewalInterval) / 2);
    write(body_ ? &BuyerConnection::read_piece : &BuyerConnection::finish_response);
}

void BuyerConnection::read_piece() {
    if (sent_bytes_ == body_bytes_) {
        end_body({});
        finish_response();
        return;
    }
    output_.resize(std::min(kPieceBytes, body_bytes_ - sent_bytes_));
    if (!body_->next_read_blocks()) {
        accept_piece(body_->read(output_));
        return;
    }
    const auto count = std::make_shared<Result<std::size_t>>();
    offload(
        NetworkThread::Workers::kDisk,
        [this, count, body = body_] { *count = body->read(output_); },
        [this, count] { accept_piece(*count); });
}

void BuyerConnection::accept_piece(const Result<std::size_t>& count) {
    if (!count) {
        close(count.error());
        return;
    }
    output_bytes_ = *count;
    send_piece();
}

// SECURITY: this is the only place that sends a file's bytes, and it sends none without a current permission.
void BuyerConnection::send_piece() {
    paused_ = steady_clock::now() >= permitted_until_;
    if (!paused_) {
        write(&BuyerConnection::count_piece);
    }
}

void BuyerConnection::count_piece() {
    sent_bytes_ += output_bytes_;
    read_piece();
}

void BuyerConnection::tick(SteadyTime now) {
    if (now > deadline_) {
        close({Code::kTimeout, "the connection made no progress"});
    } else if (body_ && now > permitted_until_ + kRenewalGrace) {
        close({Code::kLedgerUnavailable, "the permission was not renewed"});
    } else if (body_ && now >= renewal_due_) {
        renew();
    }
}

void BuyerConnection::renew() {
    const auto asked = steady_clock::now();
    renewal_due_ = SteadyTime::max();
    const auto until = std::make_shared<Result<SteadyTime>>();
    offload(
        NetworkThread::Workers::kRenewals, [until, body = body_] { *until = body->renew(); },
        [this, until, asked, renewed = std::weak_ptr(body_)] {
            // The answer may belong to an earlier download on this connection.
            if (!body_ || renewed.lock() != body_) {
                return;
            }
            if (!*until) {
                close(until->error());
                return;
            }
            permitted_until_ = std::max(permitted_until_, **until);
            renewal_due_ = asked + kRenewalInterval;
            if (paused_) {
                send_piece();
            }
        });
}

void BuyerConnection::end_body(const Status& outcome) {
    body_->end(sent_bytes_, outcome);
    // A worker runs the destructor.
    asio::post(parts_.readers, [body = std::exchange(body_, nullptr)] {});
}

void BuyerConnection::finish_response() {
    output_ = std::string();
    if (keep_alive_) {
        await_request();
        return;
    }
    // Waiting for the peer to close keeps a reset from destroying the answer before it is read.
    deadline_ = steady_clock::now() + kRequestTimeout;
    stream_.async_shutdown([self = shared_from_this()](const SocketError&) { self->close({}); });
}

void BuyerConnection::close(const Error& reason) {
    if (std::exchange(closed_, true)) {
        return;
    }
    if (body_) {
        const linger reset{.l_onoff = 1, .l_linger = 0};
        ::setsockopt(stream_.next_layer().native_handle(), SOL_SOCKET, SO_LINGER, &reset,
                     sizeof reset);
        end_body(tl::unexpected(reason));
    }
    // Asio's own destructor would switch the reset off again, so the socket is closed here.
    SocketError ignored;
    std::ignore = stream_.next_layer().close(ignored);
}

}  // namespace sanquan::cli
