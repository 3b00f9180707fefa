#include "client/support/http/tls_connection.h"

#include <netinet/tcp.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <utility>

#include "client/support/problem_document.h"

namespace sanquan::inline support {
namespace {

namespace asio = boost::asio;
using std::chrono::seconds;
using std::chrono::steady_clock;

constexpr std::uint32_t kRequestBytesMax = 8'192;
constexpr std::uint64_t kPieceBytes = 64U << 10U;
// BOUND: what the kernel holds unsent. It is still sent if a permission ends just after the last piece.
constexpr int kUnsentBytesMax = 256 << 10;
constexpr seconds kRequestTimeout{10};
constexpr seconds kStalledTimeout{60};
constexpr seconds kRenewalInterval{1};
// A download whose permission has run out sends nothing. It waits this long for a renewal, which another node may give.
constexpr seconds kRenewalGrace{3};

RequestLimits request_limits_of(const ServerSettings& settings) {
    return {kRequestBytesMax, std::max(settings.async.body_bytes_max, settings.body_bytes_max),
            settings.body_bytes_max == 0 ? settings.async.prefix : "", kRequestTimeout};
}

ServerResponse oversize_refusal(const ServerRequest& request, std::size_t bytes_max) {
    const Error error{Code::kTooLong,
                      "this path takes at most " + std::to_string(bytes_max) + " bytes"};
    return {413,
            {{"Content-Type", "application/problem+json"}},
            problem_document(error, 413, request.header("Accept-Language").starts_with("zh"))};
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

TlsConnection::TlsConnection(ServerParts& parts, TcpSocket accepted, std::string address)
    : HttpConnection(std::move(accepted), std::move(address), request_limits_of(parts.settings)),
      parts_(parts) {}

void TlsConnection::offload(NetworkThread::Workers workers, std::function<void()> work,
                            std::function<void()> done) {
    parts_.offload(workers, std::move(work), [self = shared_from_this(), done = std::move(done)] {
        if (!self->is_closed()) {
            done();
        }
    });
}

void TlsConnection::write(Next next) {
    const bool is_long = body_ || output_bytes_ > kPieceBytes;
    send({output_.data(), output_bytes_}, is_long ? kStalledTimeout : kRequestTimeout,
         std::move(next));
}

void TlsConnection::start() {
    ::setsockopt(socket().native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &kUnsentBytesMax,
                 sizeof kUnsentBytesMax);
    start_tls(parts_.tls, [this] { await_request(); });
}

void TlsConnection::await_request() {
    read_request([this] { handle_request(); });
}

void TlsConnection::handle_request() {
    if (refusal() && refusal()->status != 413) {
        respond({.status = 400});
        return;
    }
    ServerRequest request = take_request();
    const ServerSettings& settings = parts_.settings;
    const bool is_async = request.target.starts_with(settings.async.prefix);
    const std::size_t bytes_max =
        is_async ? settings.async.body_bytes_max : settings.body_bytes_max;
    if (refusal() || (is_async && request.body.size() > bytes_max)) {
        respond(oversize_refusal(request, bytes_max));
        return;
    }
    request.connection = number_;
    handling_ = true;
    set_timeout(kStalledTimeout);
    if (is_async) {
        parts_.async_handler->answer(std::move(request),
                                     [this, self = shared_from_this()](ServerResponse response) {
                                         if (!is_closed()) {
                                             respond(std::move(response));
                                         }
                                     });
        return;
    }
    handled_bytes_ = request.body.size();
    const auto response = std::make_shared<ServerResponse>();
    offload(
        NetworkThread::Workers::kHandlers,
        [this, response, request = std::move(request)] {
            *response = parts_.settings.handler(request);
        },
        [this, response] { respond(std::move(*response)); });
}

void TlsConnection::respond(ServerResponse response) {
    handling_ = false;
    handled_bytes_ = 0;
    output_ = make_answer(response.status, response.headers,
                          response.text.empty() ? response.body_bytes : response.text.size(),
                          response.text);
    output_bytes_ = output_.size();
    body_ = std::move(response.body);
    body_bytes_ = response.body_bytes;
    sent_bytes_ = 0;
    permitted_until_ = response.permitted_until;
    renewal_due_ = std::min(steady_clock::now() + kRenewalInterval,
                            permitted_until_ - std::chrono::milliseconds(kRenewalInterval) / 2);
    write([this] { body_ ? read_piece() : finish_response(); });
}

void TlsConnection::read_piece() {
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

void TlsConnection::accept_piece(const Result<std::size_t>& count) {
    if (!count) {
        close(count.error());
        return;
    }
    output_bytes_ = *count;
    send_piece();
}

// SECURITY: this is the only place that sends a file's bytes, and it sends none without a current permission.
void TlsConnection::send_piece() {
    paused_ = steady_clock::now() >= permitted_until_;
    if (!paused_) {
        write([this] { count_piece(); });
    }
}

void TlsConnection::count_piece() {
    sent_bytes_ += output_bytes_;
    read_piece();
}

// The kernel asks for more only when half of its bytes have left, which on a very slow link takes longer than the timeout.
bool TlsConnection::is_draining() {
    tcp_info state{};
    socklen_t size = sizeof state;
    return (body_ || output_.size() > kPieceBytes) &&
           ::getsockopt(socket().native_handle(), IPPROTO_TCP, TCP_INFO, &state, &size) == 0 &&
           std::chrono::milliseconds(
               std::max(state.tcpi_last_data_sent, state.tcpi_last_ack_recv)) < kStalledTimeout;
}

void TlsConnection::tick(SteadyTime now) {
    if (now > deadline() && !is_draining()) {
        close({Code::kTimeout, "the connection made no progress"});
    } else if (body_ && now > permitted_until_ + kRenewalGrace) {
        close({Code::kLedgerUnavailable, "the permission was not renewed"});
    } else if (body_ && now >= renewal_due_) {
        renew();
    }
}

void TlsConnection::renew() {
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

void TlsConnection::end_body(const Status& outcome) {
    body_->end(sent_bytes_, outcome);
    // A worker runs the destructor.
    asio::post(parts_.readers, [body = std::exchange(body_, nullptr)] {});
}

void TlsConnection::finish_response() {
    output_ = std::string();
    if (is_kept_alive()) {
        await_request();
        return;
    }
    end_tls();
}

void TlsConnection::close(const Error& reason) {
    if (is_closed()) {
        return;
    }
    if (body_) {
        const linger reset{.l_onoff = 1, .l_linger = 0};
        ::setsockopt(socket().native_handle(), SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
        end_body(tl::unexpected(reason));
    }
    // Asio's own destructor would switch the reset off again, so the socket is closed here.
    HttpConnection::close(reason);
}

}  // namespace sanquan::inline support
