#include "client/trade/seller_link.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <mutex>
#include <utility>
#include <vector>

#include "client/lib/call_protocol.h"
#include "client/lib/host_port.h"
#include "client/lib/ledger_client.h"
#include "ledger/base/ids.h"

namespace sanquan::trade {
namespace {

// BOUND: what a server can make the buyer keep in memory.
constexpr std::size_t kHeadBytesMax = 16U << 10U;
constexpr std::size_t kProblemBytesMax = 16U << 10U;
constexpr std::size_t kReceiveBufferBytes = 256U << 10U;
// The seller's service has kCallTimeout, and the first byte must still travel.
constexpr std::chrono::milliseconds kAnswerWait = client::kCallTimeout + std::chrono::seconds(10);
// A firewall may forget an idle connection in silence, and a download on it would use up the buyer's patience.
constexpr std::chrono::seconds kTransferIdleMax{5};

}  // namespace

// SECURITY: the pin replaces certificate authorities. It holds inside a web proxy's tunnel too.
Result<CurlRequest> aim_at(const Service& service, const client::HttpRequest& request) {
    if (!client::parse_host_port(service.address) || service.tls_key.size() != kDigestBytes) {
        return fail(Code::kBadAnswer, "the seller's service record is malformed");
    }
    CurlRequest aimed{.url = "https://" + service.address + request.target,
                      .may_tunnel = true,
                      .pinned_key = service.tls_key,
                      .head_bytes_max = kHeadBytesMax};
    for (const auto& [name, value] : request.headers) {
        aimed.headers.emplace_back(name).append(value.empty() ? ":" : ": ").append(value);
    }
    return aimed;
}

Error seller_failure(const Service& service, const Error& failure) {
    if (failure.code == Code::kWrongServer) {
        const bool names_proxy = failure.context.find("web proxy") != std::string::npos;
        return {Code::kSellerKeyWrong,
                service.address + (names_proxy ? ": " + failure.context : "")};
    }
    if (failure.code == Code::kBadAnswer) {
        return {Code::kSellerAnswerInvalid, service.address + " does not answer in HTTP/1.1"};
    }
    if (failure.code == Code::kTooLong) {
        return {Code::kSellerAnswerInvalid, failure.context};
    }
    return {Code::kSellerUnreachable, service.address + ": " + failure.context};
}

namespace {

Status append_within(std::string& body, ByteView piece, std::size_t bytes_max) {
    if (body.size() + piece.size() > bytes_max) {
        return fail(Code::kSellerAnswerInvalid, "its answer is too long");
    }
    body += piece;
    return {};
}

// SECURITY: these values go on into the proxy's headers and onto terminals.
void read_call_headers(const Curl& curl, CallReply& reply) {
    reply.headers = curl.headers();
    const auto only = [&reply](std::string_view name) {
        const auto is_named = [name](const auto& one) {
            return client::is_same_name(one.first, name);
        };
        const std::string_view value = client::header_value(reply.headers, name);
        return std::ranges::count_if(reply.headers, is_named) == 1 && client::is_header_text(value)
                   ? value
                   : std::string_view();
    };
    reply.response.content_type = only("Content-Type");
    reply.kind = only(client::kAnswerHeader);
    reply.meter = only(client::kMeterHeader);
    std::erase_if(reply.headers, [](const auto& header) {
        return !client::may_pass_to_buyer(header.first) || !client::is_header_text(header.second);
    });
}

Result<CallReply> perform_call(Curl& curl, const Service& service, const CurlRequest& request) {
    CallReply reply;
    const CurlHooks hooks{
        .on_data =
            [&](ByteView piece) {
                return append_within(reply.response.body, piece, client::kCallAnswerBytesMax);
            },
        .reword = [&](const Error& failure) { return seller_failure(service, failure); }};
    SANQUAN_TRY_ASSIGN(reply.response.status, curl.perform(request, hooks));
    read_call_headers(curl, reply);
    return reply;
}

class PinnedLink final : public SellerLink {
  public:
    Result<client::HttpResponse> transfer(const Service& service,
                                          const client::HttpRequest& request,
                                          const TransferHooks& hooks) override {
        SANQUAN_TRY_ASSIGN(CurlRequest aimed, aim_at(service, request));
        aimed.receive_buffer_bytes = kReceiveBufferBytes;
        Curl curl = take_transfer_connection();
        client::HttpResponse response;
        bool is_success = false;
        const HeaderOf header = [&](std::string_view name) { return curl.header(name); };
        CurlHooks steps;
        steps.on_head = [&](unsigned status) {
            is_success = status == 200 || status == 206;
            return is_success ? hooks.on_head(status, header) : Status();
        };
        steps.on_data = [&](ByteView piece) {
            return is_success ? hooks.on_data(piece)
                              : append_within(response.body, piece, kProblemBytesMax);
        };
        steps.on_tick = hooks.on_tick;
        steps.reword = [&](const Error& failure) { return seller_failure(service, failure); };
        SANQUAN_TRY_ASSIGN(response.status, curl.perform(aimed, steps));
        // libcurl repeats a request when a kept connection breaks, but a service accepts each signature only once.
        if (curl.sendings() > 1 && client::problem_error(response).code == Code::kRequestReplayed) {
            return fail(Code::kSellerUnreachable, service.address + ": the connection broke");
        }
        if (is_success) {
            const std::scoped_lock lock(mutex_);
            last_transfer_ = std::move(curl);
            last_transfer_end_ = std::chrono::steady_clock::now();
        }
        return response;
    }

    CallAttempt call(const Service& service, const client::HttpRequest& request) override {
        auto aimed = aim_at(service, request);
        if (!aimed) {
            return {tl::unexpected(aimed.error())};
        }
        aimed->headers.insert(aimed->headers.end(),
                              {"Content-Type:" + request.content_type, "Expect:", "User-Agent:"});
        aimed->method =
            request.method == "POST" ? CurlRequest::Method::kPost : CurlRequest::Method::kGet;
        aimed->body = request.body;
        aimed->connect_timeout = client::kConnectTimeout;
        aimed->silence_max = kAnswerWait;
        Curl curl = take_connection();
        CallAttempt attempt{perform_call(curl, service, *aimed)};
        attempt.sendings = curl.sendings();
        const std::scoped_lock lock(mutex_);
        idle_.push_back(std::move(curl));
        return attempt;
    }

  private:
    // SECURITY: libcurl uses a kept connection only for the same address and the same pin.
    Curl take_transfer_connection() {
        const std::scoped_lock lock(mutex_);
        auto kept = std::exchange(last_transfer_, std::nullopt);
        const bool is_fresh =
            std::chrono::steady_clock::now() - last_transfer_end_ < kTransferIdleMax;
        return kept && is_fresh ? *std::move(kept) : Curl();
    }

    Curl take_connection() {
        const std::scoped_lock lock(mutex_);
        if (idle_.empty()) {
            return {};
        }
        Curl curl = std::move(idle_.back());
        idle_.pop_back();
        return curl;
    }

    std::mutex mutex_;
    std::vector<Curl> idle_;
    std::optional<Curl> last_transfer_;
    std::chrono::steady_clock::time_point last_transfer_end_;
};

}  // namespace

Service read_service(const std::string& seller, const api::ServiceRecord& published) {
    return {seller, published.address(), from_hex(published.tls_key()).value_or(Bytes())};
}

std::unique_ptr<SellerLink> make_seller_link() { return std::make_unique<PinnedLink>(); }

}  // namespace sanquan::trade
