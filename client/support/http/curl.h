// Requests through libcurl, to any server that is not a node. It blocks; one thread uses a Curl at a time.
//
// SECURITY: it never follows a redirect, and its errors name neither the URL nor the host, which may be secret.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/support/http/ip_address.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

struct CurlRequest {
    enum class Method : std::uint8_t { kGet, kHead, kPost, kPut, kDelete };

    std::string url;
    Method method = Method::kGet;
    // "Name: value". "Name:" leaves out a header that is sent by default, such as Accept, Expect or User-Agent.
    std::vector<std::string> headers = {};
    ByteView body = {};
    // Above 0, the hook `fill_body` supplies so many bytes in the place of `body`.
    std::size_t streamed_body_bytes = 0;

    // HTTP/1.1 to the URL's own host, with the path as written. Otherwise a proxy from the environment and HTTP/2 may be used.
    bool is_direct = true;
    // Whether a direct request may pass through a tunnel of the company's web proxy (client/lib/web_proxy.h).
    bool may_tunnel = false;
    // SHA-256 of the server's SubjectPublicKeyInfo. It replaces the authorities, and demands TLS 1.3.
    std::optional<Bytes> pinned_key = {};
    std::filesystem::path ca_file = {};  // empty: the system's authorities
    // For Signature Version 4: "aws:amz:REGION:SERVICE" and "ACCESS_KEY:SECRET_KEY".
    std::string aws_scope = {};
    std::string_view aws_credentials = {};

    std::chrono::milliseconds connect_timeout = {};  // 0: five minutes
    std::chrono::milliseconds timeout = {};          // of the whole exchange; 0: none
    // perform() fails with kTimeout after so long without a byte in either direction; 0: never.
    std::chrono::milliseconds silence_max = {};
    std::size_t head_bytes_max = 256U << 10U;
    std::size_t receive_buffer_bytes = 16U << 10U;
};

// Each may be empty. A hook that fails ends the exchange with its own error.
struct CurlHooks {
    // Called once, before the first piece or at the end of an answer without a body.
    std::function<Status(unsigned status)> on_head = {};
    std::function<Status(ByteView piece)> on_data = {};
    // Called at least once a second, also while nothing arrives.
    std::function<Status()> on_tick = {};
    // Puts a failure of the exchange into the caller's terms. It never sees the errors of the other hooks.
    std::function<Error(const Error& failure)> reword = {};
    // Puts the next bytes of a streamed body into the buffer, and returns their count.
    std::function<Result<std::size_t>(std::span<char> buffer)> fill_body = {};
    // SECURITY: it judges each address just before connecting, so a name cannot change its meaning in between.
    // A kept connection is not judged again. The exchange fails with kForbidden if no address passes.
    std::function<bool(const IpAddress& address, std::uint16_t port)> may_connect = {};
};

// It keeps its connection from one request to the next. An exchange fails with kWrongServer (the pin), kBadAnswer (not HTTP),
// kTooLong (the head) or kUnreachable. A request that libcurl cannot make as described is not sent: kInternal.
class Curl {
  public:
    Curl();
    Curl(Curl&&) noexcept;
    Curl& operator=(Curl&&) noexcept;
    ~Curl();

    // Runs the whole exchange, and returns the answer's status.
    Result<unsigned> perform(const CurlRequest& request, const CurlHooks& hooks = {});

    // Returns the status once the first bytes or the end have arrived. The rest advances only inside read(), so nothing piles
    // up in memory. Both fail with kTimeout after `silence_max` without a byte.
    Result<unsigned> begin(const CurlRequest& request, std::chrono::milliseconds silence_max);
    // At least one byte, or 0 at the end of the answer.
    Result<std::size_t> read(std::span<char> buffer);

    // The value of the answer's header, if it occurs exactly once.
    [[nodiscard]] std::optional<std::string> header(std::string_view name) const;
    // All headers of the answer as names and values, in their order.
    [[nodiscard]] std::vector<std::pair<std::string, std::string>> headers() const;
    // How often the last request was sent. libcurl repeats it by itself when a kept connection turns out to be dead.
    [[nodiscard]] unsigned sendings() const;

  private:
    struct State;
    std::unique_ptr<State> state_;
};

// Whether it is a well-formed http:// or https:// URL.
bool is_web_url(const std::string& url);

}  // namespace sanquan::inline support
