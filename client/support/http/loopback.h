// The server for programs on this machine: plain HTTP on 127.0.0.1, for `sanquan console` and `sanquan proxy`.
//
// Their handlers block on every request, so each connection has a thread of a fixed pool and no request is handed over.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "client/support/http/request.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

using HeaderMap = std::map<std::string, std::string>;

// SECURITY: a web site may point its own name at 127.0.0.1. Host may name any port, so that an SSH tunnel works.
bool names_this_machine(const ServerRequest& request);

// What has become of a request so far.
struct RequestTally {
    unsigned status = 0;
    Code refusal = Code::kOk;          // if this server refused it
    std::uint64_t received_bytes = 0;  // through read_body
    std::uint64_t sent_bytes = 0;
};

// Each call gives up after 30 seconds of silence.
class LocalConnection {
  public:
    virtual ~LocalConnection() = default;

    // The next request, or nothing once the connection has ended. It refuses malformed and oversized requests itself.
    virtual std::optional<ServerRequest> read() = 0;
    // The bytes of a streamed body that have not been read.
    [[nodiscard]] virtual std::size_t body_left() const = 0;
    // Fills the buffer from that body unless it ends first, and returns the count. kBadRequest.
    virtual Result<std::size_t> read_body(std::span<char> buffer) = 0;
    // Answers the request, leaving out empty headers. Without `body`, the answer is a stream that `write` continues.
    virtual void answer(unsigned status, HeaderMap headers,
                        std::optional<std::string_view> body) = 0;
    // Like `answer`; false if the client had given up, or left while the body was sent.
    virtual bool deliver(unsigned status, HeaderMap headers, std::string_view body) = 0;
    // Answers with problem details (RFC 9457), as a node would.
    virtual void refuse(unsigned status, const Error& error) = 0;
    // What Retry-After says if this request is refused with 429.
    virtual void set_retry_after(std::chrono::seconds pause) = 0;
    // Sends bytes; false when the client is gone.
    virtual bool write(std::string_view bytes) = 0;
    // Whether the client belongs to the user who runs this program.
    [[nodiscard]] virtual bool is_own_user() const = 0;
    [[nodiscard]] virtual const RequestTally& tally() const = 0;
};

// Listens on `port` (0 picks a free one), reports it, and then serves until the process ends; kAddressInUse.
// Connections beyond `connections_max` wait in the listen queue. Streamed bodies are left to read_body().
Status serve_loopback(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(LocalConnection&)>& on_connection,
                      std::size_t connections_max, IsStreamed is_streamed = {});

}  // namespace sanquan::inline support
