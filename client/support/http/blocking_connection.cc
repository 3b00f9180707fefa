#include "client/support/http/blocking_connection.h"

#include <poll.h>

#include <algorithm>
#include <utility>

#include "client/support/problem_document.h"
#include "ledger/base/limits.h"

namespace sanquan::inline support {
namespace {

constexpr std::chrono::seconds kClientSilenceMax{30};
constexpr std::size_t kStreamedBodyBytesMax = 64U << 20U;
constexpr std::size_t kCopiedBytesMax = 64U << 10U;

}  // namespace

RequestLimits blocking_limits(IsStreamed is_streamed) {
    return {.head_bytes = limits::kHttpHeaderBytesMax,
            .body_bytes = limits::kHttpBodyBytesMax,
            .timeout = kClientSilenceMax,
            .is_streamed = is_streamed,
            .streamed_bytes = kStreamedBodyBytesMax};
}

std::optional<ServerRequest> BlockingConnection::read() {
    skip_body();
    if (!is_kept_alive() || is_closed()) {
        return std::nullopt;
    }
    tally_ = {};
    retry_after_.reset();
    read_request([] {});
    if (!complete()) {
        return std::nullopt;
    }
    ServerRequest request = take_request();
    chinese_ = request.header("accept-language").starts_with("zh");
    is_head_ = request.method == "HEAD";
    if (refusal()) {
        refuse(refusal()->status, refusal()->error);
        return std::nullopt;
    }
    return request;
}

// A browser reads the answer only after it has sent its body. Closing before that would reset the connection and lose a refusal.
void BlockingConnection::skip_body() {
    std::string unwanted(std::min(body_left(), kCopiedBytesMax), '\0');
    while (body_left() > 0 && read_body(unwanted)) {
    }
}

Result<std::size_t> BlockingConnection::read_body(std::span<char> buffer) {
    const std::size_t count = std::min(buffer.size(), body_left());
    receive_body(buffer.first(count), [] {});
    if (!complete()) {
        return fail(Code::kBadRequest, "the request's body did not arrive");
    }
    tally_.received_bytes += count;
    return count;
}

void BlockingConnection::answer(unsigned status, HeaderMap headers,
                                std::optional<std::string_view> body) {
    // SECURITY: the default policy keeps a relayed answer from running as a page in this server's origin.
    headers.insert({{"Content-Security-Policy", "default-src 'none'; sandbox allow-downloads"},
                    {"Referrer-Policy", "no-referrer"}});
    std::erase_if(headers, [](const auto& header) { return header.second.empty(); });
    tally_.status = status;
    // BOUND: slow readers of one large file must not each hold a copy.
    const bool is_apart = body && body->size() > kCopiedBytesMax && status == 200 && !is_head_;
    write(make_answer(status, HeaderList(headers.begin(), headers.end()),
                      body ? std::optional(body->size()) : std::nullopt,
                      is_apart ? "" : body.value_or("")));
    if (is_apart) {
        write(*body);
    }
}

bool BlockingConnection::deliver(unsigned status, HeaderMap headers, std::string_view body) {
    // A client may close its sending half and still read. One that has left answers with a reset.
    const bool had_ended = has_event(POLLRDHUP);
    answer(status, std::move(headers), body);
    return !is_closed() && !(had_ended && has_event(POLLHUP));
}

void BlockingConnection::refuse(unsigned status, const Error& error) {
    tally_.refusal = error.code;
    HeaderMap headers{{"Content-Type", "application/problem+json"}};
    if (status == 429 && retry_after_) {
        headers.emplace("Retry-After", std::to_string(retry_after_->count()));
    }
    answer(status, std::move(headers), problem_document(error, status, chinese_));
}

bool BlockingConnection::write(std::string_view bytes) {
    send(bytes, kClientSilenceMax, [] {});
    const bool is_sent = complete();
    tally_.sent_bytes += is_sent ? bytes.size() : 0;
    return is_sent;
}

bool BlockingConnection::has_event(short event) {
    pollfd watched{socket().native_handle(), event, 0};
    return ::poll(&watched, 1, 0) > 0;
}

bool BlockingConnection::complete() {
    boost::asio::io_context& context = socket().get_executor().context();
    context.restart();
    do {
        context.run_until(deadline());
    } while (!context.stopped() && std::chrono::steady_clock::now() < deadline());
    if (!context.stopped()) {
        close({});
        context.run();
    }
    return !is_closed();
}

}  // namespace sanquan::inline support
