#include "node/gateway/http/session.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <functional>
#include <utility>

#include "ledger/base/limits.h"
#include "ledger/base/report_time.h"
#include "node/base/outcome_unknown.h"
#include "node/base/wall_clock.h"
#include "node/gateway/http/access_log.h"
#include "node/gateway/http/client_certificate.h"
#include "node/gateway/http/event_stream.h"
#include "node/gateway/http/growing_body.h"
#include "node/gateway/http/http_date.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/http/request_head.h"
#include "node/net/address_count.h"
#include "node/net/await.h"

namespace sanquan::node {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::awaitable;

constexpr std::size_t kReadBytes = 16U << 10U;
constexpr std::string_view kEventStream = "text/event-stream";
// For what a client still sends after it was refused.
constexpr auto kLingerMax = std::chrono::seconds(2);

// How a seat's loss reaches its connection, if that still lives; used on the connection's strand only.
struct Leash {
    std::function<void()> cut;
    // Set while the session waits for a request. Cancelling the read leaves the socket open for close_notify (RFC 8446, 6.1).
    asio::ip::tcp::socket* idle = nullptr;

    void end_if_idle() const {
        if (idle != nullptr) {
            boost::system::error_code ignored;
            idle->cancel(ignored);
        }
    }
};

// Where the reply of a handler and the waiting session meet.
struct Meeting {
    explicit Meeting(const asio::any_io_executor& executor) : timer(executor) {}
    asio::steady_timer timer;
    std::optional<Answer> answer;

    // INVARIANT: only the session owns the meeting. The reply may be dropped after the io_context has gone, and neither
    // a timer nor an executor may outlive that.
    static Reply reply_to(const std::shared_ptr<Meeting>& meeting,
                          std::shared_ptr<SessionShared::Alive> alive) {
        return [weak = std::weak_ptr(meeting), alive = std::move(alive)](Answer answer) {
            const std::lock_guard lock(alive->mutex);
            const auto waiting = alive->value ? weak.lock() : nullptr;
            if (waiting == nullptr) {
                return;
            }
            const auto executor = waiting->timer.get_executor();
            asio::post(executor, [waiting, answer = std::move(answer)]() mutable {
                waiting->answer = std::move(answer);
                waiting->timer.cancel();
            });
        };
    }
};

// What a body may hold without asking: the connections bound it, and nobody who sends much keeps it from others.
constexpr std::size_t kSmallBodyBytes = kReadBytes;
constexpr std::size_t kBodyStepBytes = 64U << 10U;

// A request's part of the bytes that all requests together may hold, taken as they arrive: what is only announced keeps
// nobody out. Given back at its end, and with the session.
class BodyShare {
  public:
    BodyShare(AdmissionGate& gate, const std::string& remote) : gate_(gate), remote_(remote) {}
    BodyShare(const BodyShare&) = delete;
    BodyShare& operator=(const BodyShare&) = delete;
    ~BodyShare() { give_back(); }
    // Room for a body of which `received` bytes are here, of `announced` at most; false when there is none.
    bool grow_to(std::size_t received, std::size_t announced) {
        if (received <= kSmallBodyBytes || received <= bytes_) {
            return true;
        }
        const std::size_t wanted = std::max(received, std::min(announced, bytes_ + kBodyStepBytes));
        if (!gate_.take_body(remote_, wanted - bytes_)) {
            return false;
        }
        bytes_ = wanted;
        return true;
    }
    void give_back() { gate_.give_body(remote_, std::exchange(bytes_, 0)); }

  private:
    AdmissionGate& gate_;
    const std::string& remote_;
    std::size_t bytes_ = 0;
};

// Beast's serialiser would hand TLS a buffer for each field, through several layers of iterators.
std::string head_text(const http::response_header<>& head) {
    std::string out = "HTTP/1.1 " + std::to_string(head.result_int()) + " ";
    out.append(head.reason()).append("\r\n");
    for (const auto& field : head) {
        out.append(field.name_string()).append(": ").append(field.value()).append("\r\n");
    }
    out += "\r\n";
    return out;
}

bool is_submission(const Call& call) {
    return call.method == "POST" &&
           (call.path == "/v1/transactions" || call.path == "/v1/transactions:bundle");
}

class Session {
  public:
    // `first`: the byte with which the client began.
    Session(std::shared_ptr<SessionShared> shared, beast::tcp_stream socket, char first,
            std::string remote, AdmissionGate::Seat seat, std::shared_ptr<Leash> leash)
        : shared_(std::move(shared)),
          remote_(std::move(remote)),
          seat_(std::move(seat)),
          leash_(std::move(leash)),
          stream_(std::move(socket), shared_->tls),
          first_(first),
          body_share_(shared_->gate, remote_) {
        leash_->cut = [this] { cut(); };
    }
    ~Session() { *leash_ = {}; }
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;

    // Ends what the session waits for; run() returns then.
    void cut() {
        if (const auto meeting = meeting_.lock()) {
            meeting->timer.cancel();
        }
        beast::get_lowest_layer(stream_).close();
    }

    awaitable<void> run() {
        if (!co_await shake_hands()) {
            co_return;
        }
        Underway::Mark unclosed(*shared_->unclosed);
        const std::stop_callback<std::function<void()>> on_stop(
            shared_->stopping.get_token(), [this] {
                asio::post(stream_.get_executor(), [leash = leash_] { leash->end_if_idle(); });
            });
        bool open = true;
        while (open && !shared_->stopping.stop_requested()) {
            Result<RequestHead> head = co_await read_head();
            leash_->idle = nullptr;
            if (!head) {
                head_only_ = false;
                if (head.error().code != Code::kUnreachable) {
                    co_await refuse(head.error());
                }
                break;
            }
            open = co_await serve_request(std::move(*head));
            body_share_.give_back();
        }
        co_await close();
        unclosed.end();
        co_await drop_rest();
    }

  private:
    auto& socket() { return beast::get_lowest_layer(stream_); }

    awaitable<bool> shake_hands() {
        socket().expires_after(shared_->limits.handshake);
        boost::system::error_code ignored;
        socket().socket().set_option(asio::ip::tcp::no_delay(true), ignored);
        auto [error, size] = co_await stream_.async_handshake(asio::ssl::stream_base::server,
                                                              asio::buffer(&first_, 1), kWait);
        if (!error) {
            certificate_ = read_client_certificate(stream_.native_handle());
        }
        if (certificate_ && !certificate_->valid_at(wall_clock())) {
            certificate_.reset();  // browsers offer old ones, too: it identifies nobody
        }
        co_return !error;
    }

    // The stream's own deadline closes the socket, so it serves only as a backstop here.
    void begin_idling() {
        socket().expires_after(shared_->limits.idle + kLingerMax);
        leash_->idle = &socket().socket();
        idle_timer_.expires_after(shared_->limits.idle);
        idle_timer_.async_wait([leash = leash_](const boost::system::error_code& cancelled) {
            if (!cancelled) {
                leash->end_if_idle();
            }
        });
    }

    // kUnreachable: the client has gone or was silent; nothing is to be answered.
    awaitable<Result<RequestHead>> read_head() {
        begin_idling();
        head_bytes_ = 0;
        bool started = buffer_.size() > 0;
        bool has_skipped = false;
        while (true) {
            const auto data = buffer_.data();
            const std::string_view bytes(static_cast<const char*>(data.data()), data.size());
            if (bytes.starts_with("\r\n") && !std::exchange(has_skipped, true)) {
                buffer_.consume(2);  // RFC 9112, 2.2
                continue;
            }
            const auto end = bytes.find("\r\n\r\n");
            if (end != std::string_view::npos) {
                head_bytes_ = end + 4;
                co_return parse_request_head(bytes.substr(0, head_bytes_));
            }
            if (bytes.size() >= limits::kHttpHeaderBytesMax) {
                co_return fail(Code::kTooLong, "the request head exceeds 16 KiB");
            }
            auto [error, size] =
                co_await stream_.async_read_some(buffer_.prepare(kReadBytes), kWait);
            if (error) {
                co_return fail(Code::kUnreachable, error.message());
            }
            buffer_.commit(size);
            if (!started) {
                started = true;
                leash_->idle = nullptr;
                socket().expires_after(shared_->limits.head);
            }
        }
    }

    awaitable<Result<std::string>> read_body(RequestHead head, std::size_t announced) {
        if (head.content_length.value_or(0) > limits::kHttpBodyBytesMax) {
            co_return fail(Code::kTooLong, "the body exceeds 2 MiB");
        }
        if (beast::iequals(head.header("expect"), "100-continue")) {
            static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
            auto [error, size] = co_await asio::async_write(
                stream_, asio::buffer(kContinue.data(), kContinue.size()), kWait);
            if (error) {
                co_return fail(Code::kUnreachable, error.message());
            }
        }
        http::request_parser<GrowingBody> parser;
        parser.eager(true);
        parser.body_limit(limits::kHttpBodyBytesMax);  // before the head is parsed
        parser.header_limit(static_cast<std::uint32_t>(limits::kHttpHeaderBytesMax));
        socket().expires_after(shared_->limits.body);
        boost::system::error_code error;
        // A small request has usually arrived whole, and then needs no further turn of the event loop.
        if (announced <= kSmallBodyBytes && buffer_.size() >= head_bytes_ + announced) {
            buffer_.consume(parser.put(buffer_.data(), error));
        }
        while (!error && !parser.is_done()) {
            auto [failure, size] = co_await http::async_read_some(stream_, buffer_, parser, kWait);
            error = failure;
            if (!error && !body_share_.grow_to(parser.get().body().size(), announced)) {
                co_return fail(Code::kPoolFull,
                               "the node is busy receiving other requests; retry shortly");
            }
        }
        if (error == http::error::body_limit) {
            co_return fail(Code::kTooLong, "the body exceeds 2 MiB");
        }
        if (error == http::error::end_of_stream || error == http::error::partial_message ||
            error == beast::error::timeout) {
            co_return fail(Code::kUnreachable, error.message());
        }
        if (error) {
            co_return fail(Code::kProtocolViolation, error.message());
        }
        co_return std::move(parser.get().body());
    }

    Result<Call> make_call(const RequestHead& head, std::string body) {
        Call call;
        call.method = head.method;
        SANQUAN_TRY(parse_target(head.target, call));
        call.content_type = std::string(head.header("content-type"));
        call.authorization = std::string(head.header("authorization"));
        call.last_event_id = std::string(head.header("last-event-id"));
        call.accept = head.header("accept");
        call.language = language_;
        call.body = std::move(body);
        call.remote = payer_;
        call.received = wall_clock();
        if (certificate_) {
            call.certificate_key = certificate_->key;
        }
        return call;
    }

    // SECURITY: a portal's visitors have budgets apart, so that it cannot use up that of somebody who comes directly.
    std::string payer_of(const RequestHead& head) {
        const std::string named(head.header("x-forwarded-for"));
        if (named.empty()) {
            return remote_;
        }
        boost::system::error_code error;
        const auto peer = socket().socket().remote_endpoint(error).address();
        const bool is_portal = std::ranges::any_of(
            shared_->limits.portals,
            [&](const auto& portal) { return portal == remote_ || portal == peer.to_string(); });
        const auto visitor = boost::asio::ip::make_address(named, error);
        return is_portal && !error ? counted_address(visitor) + " through " + remote_ : remote_;
    }

    // False when the connection is to be closed.
    awaitable<bool> serve_request(RequestHead head) {
        language_ = preferred_language(head.header("accept-language"));
        head_only_ = head.method == "HEAD";
        payer_ = payer_of(head);
        access_.target = head.target;
        const bool keep_alive = head.keep_alive;
        const std::size_t announced =
            head.chunked ? limits::kHttpBodyBytesMax
                         : static_cast<std::size_t>(std::min<std::uint64_t>(
                               head.content_length.value_or(0), limits::kHttpBodyBytesMax));
        // Before anything is read for it: who has no token left gets no work done.
        if (announced > 0 && !shared_->gate.can_spend(payer_, AdmissionGate::Clock::now())) {
            const Error empty{Code::kRateLimited, "too many requests from " + payer_};
            co_await refuse(empty);
            co_return false;
        }
        Result<std::string> body = co_await read_body(head, announced);
        if (!body) {
            if (body.error().code != Code::kUnreachable) {
                co_await refuse(body.error());
            }
            co_return false;
        }
        if (certificate_ && !certificate_->valid_at(wall_clock())) {
            const Error expired{Code::kClientCertificateExpired, "connect again"};
            co_await refuse(expired);
            co_return false;
        }
        Result<Call> call = make_call(head, std::move(*body));
        if (!call) {
            co_return co_await send(problem(call.error(), language_), keep_alive);
        }
        Result<const Route*> route = shared_->router.find(*call);
        if (!route) {
            Answer refusal = problem(route.error(), language_);
            refusal.charge = refusal.charge || announced > 0;
            co_return co_await send(std::move(refusal), keep_alive);
        }
        access_.route = call->method + ' ' + (*route)->pattern;
        credentials_ = call->credentials;
        // A hand-written reader may take an id without data for an event, so only those that name the format get one.
        const bool needs_cursor = call->last_event_id.empty() && call->query.empty() &&
                                  call->accept.find(kEventStream) != std::string::npos;
        const bool submits = is_submission(*call);
        const bool needs_positions = call->accept.find("positions=1") != std::string::npos;
        seat_.set_busy(true);
        Underway::Mark underway(*shared_->underway);
        Answer answer = co_await ask(*route, std::move(*call));
        seat_.set_busy(false);  // it waits for its client from here on
        if (answer.events_after && head_only_) {
            answer.content_type = kEventStream;
            co_return co_await send(std::move(answer), /*keep_alive=*/false);
        }
        if (answer.events_after) {
            if (!seat_.begin_stream()) {
                const Error many{Code::kRateLimited, "too many event streams from " + remote_};
                co_await refuse(many);
                co_return false;
            }
            underway.end();
            log_access(answer);
            EventStream events(
                stream_, shared_, remote_, *answer.events_after,
                certificate_ ? std::optional(certificate_->not_after) : std::nullopt);
            co_await events.run(needs_cursor, needs_positions);
            co_return false;
        }
        co_return co_await send(std::move(answer), keep_alive, submits);
    }

    // Runs the handler and waits for its reply without holding a thread.
    awaitable<Answer> ask(const Route* route, Call call) {
        const auto meeting = std::make_shared<Meeting>(stream_.get_executor());
        meeting->timer.expires_after(may_be_report(call.target)
                                         ? kReportAnswerTimeMax
                                         : shared_->limits.wait_max + shared_->limits.answer);
        socket().expires_never();
        route->handler(std::move(call), Meeting::reply_to(meeting, shared_->alive));
        body_share_.give_back();  // the body is with the node, whose queues have their own bounds
        // It waits for the ledger from here on, and costs the node nothing but its seat: a newcomer who finds no other may
        // have that.
        meeting_ = meeting;
        seat_.wait_for_ledger();
        co_await meeting->timer.async_wait(kWait);
        if (!meeting->answer) {
            co_return problem(Error{Code::kTimeout, "the node did not answer"}, language_);
        }
        co_return meeting->answer->later ? meeting->answer->later() : std::move(*meeting->answer);
    }

    // Comes before the answer is sent, so that a client cannot avoid it by hanging up.
    void log_access(const Answer& answer) {
        AccessEntry entry = std::exchange(access_, {});
        if (const auto credentials = std::exchange(credentials_, nullptr)) {
            entry.key = credentials->key;
            entry.organisation = credentials->organisation;
        }
        entry.address = payer_;
        entry.status = answer.status;
        entry.code = answer.refusal;
        shared_->access_log.add(entry, wall_clock());
    }

    // `submits`: the answer may be about a transaction in the pool or on the ledger, so no refusal may take its place.
    awaitable<bool> send(Answer answer, bool keep_alive, bool submits = false) {
        if (answer.charge && answer.status < 400) {
            // What is final is told whatever the budget: who does not hear of it may pay twice.
            shared_->gate.charge(payer_, 1, AdmissionGate::Clock::now());
        } else if (answer.charge && !shared_->gate.spend(payer_, AdmissionGate::Clock::now())) {
            answer = problem(Error{Code::kRateLimited, "too many refused requests from " + payer_},
                             language_);
            keep_alive = false;
        }
        // BOUND: what clients have not read yet, together with the bodies that are being read.
        if (!body_share_.grow_to(answer.body.size(), 0)) {
            const Error full{Code::kRateLimited, "too many unread responses for " + remote_};
            answer = problem(submits ? outcome_unknown(full) : full, language_);
            keep_alive = false;
        }
        log_access(answer);
        http::response<http::string_body> message;
        message.version(11);
        message.result(answer.status);
        message.set(http::field::content_type, answer.content_type);
        message.set(http::field::date, http_date());
        message.set("X-Content-Type-Options", "nosniff");
        message.set(http::field::cache_control, "no-store");
        for (const auto& [name, value] : answer.headers) {
            message.set(name, value);
        }
        message.keep_alive(keep_alive);
        message.body() = std::move(answer.body);
        if (answer.content_type != kEventStream) {  // whose length nobody knows
            message.prepare_payload();
        }
        socket().expires_after(shared_->limits.answer);
        // One buffer: Beast's stream stops writing at an empty buffer that precedes a large one.
        std::string whole = head_text(message);
        if (!head_only_) {
            whole += std::exchange(message.body(), {});
        }
        auto [error, size] = co_await asio::async_write(stream_, asio::buffer(whole), kWait);
        co_return !error && keep_alive;
    }

    awaitable<void> refuse(Error error) {
        std::optional<unsigned> status;
        if (error.code == Code::kTooLong && head_bytes_ == 0) {
            status = 431;  // RFC 6585, 5
        }
        co_await send(problem(error, language_, {}, status), /*keep_alive=*/false);
    }

    awaitable<void> close() {
        socket().expires_after(std::chrono::seconds(1));
        if (shared_->stopping.stop_requested()) {
            // A stop does not wait for the client's own close_notify.
            SSL_set_shutdown(stream_.native_handle(), SSL_RECEIVED_SHUTDOWN);
        }
        co_await stream_.async_shutdown(kWait);
    }

    // RFC 9112, 9.6: a connection that is closed with bytes unread is reset, and takes the refusal of a large body with it.
    awaitable<void> drop_rest() {
        socket().expires_after(kLingerMax);
        boost::system::error_code error;
        socket().socket().shutdown(asio::ip::tcp::socket::shutdown_send, error);
        std::string dropped(kReadBytes, '\0');
        std::size_t left = 2 * limits::kHttpBodyBytesMax;
        while (!error && left > 0) {
            auto [failure, size] = co_await socket().async_read_some(asio::buffer(dropped), kWait);
            error = failure;
            left -= std::min(left, size);
        }
    }

    std::shared_ptr<SessionShared> shared_;
    std::string remote_;
    std::string payer_ = remote_;  // whose budget the present request uses
    AccessEntry access_;           // of the present request
    std::shared_ptr<Credentials> credentials_;
    AdmissionGate::Seat seat_;
    std::shared_ptr<Leash> leash_;
    beast::ssl_stream<beast::tcp_stream> stream_;
    asio::steady_timer idle_timer_{stream_.get_executor()};
    char first_;
    BodyShare body_share_;            // of the request that is served
    std::weak_ptr<Meeting> meeting_;  // that it waits for
    beast::flat_buffer buffer_{kUnparsedBytesMax};
    std::size_t head_bytes_ = 0;
    bool head_only_ = false;  // the request is HEAD: answers go without their content
    Language language_ = Language::kEnglish;
    // Valid when the session began, which ends with it (D3).
    std::optional<ClientCertificate> certificate_;
};

}  // namespace

awaitable<void> serve(std::shared_ptr<SessionShared> shared, asio::ip::tcp::socket socket) {
    boost::system::error_code error;
    const auto endpoint = socket.remote_endpoint(error);
    if (error) {
        co_return;
    }
    std::string remote = counted_address(endpoint.address());
    auto leash = std::make_shared<Leash>();
    auto seat = shared->gate.enter(remote, [leash, executor = socket.get_executor()] {
        asio::post(executor, [leash] {
            if (leash->cut) {
                leash->cut();
            }
        });
    });
    if (!seat) {
        co_return;  // BOUND: refused before TLS, so that a refusal costs nothing
    }
    // BOUND: TLS takes a hundred kilobytes for a connection; one that says nothing takes none of them.
    beast::tcp_stream silent(std::move(socket));
    silent.expires_after(shared->limits.handshake);
    leash->cut = [&silent] { silent.close(); };
    char first = 0;
    const auto [failure, size] = co_await silent.async_read_some(asio::buffer(&first, 1), kWait);
    leash->cut = nullptr;
    if (failure) {
        co_return;
    }
    Session session(shared, std::move(silent), first, remote, std::move(seat), leash);
    co_await session.run();
}

}  // namespace sanquan::node
