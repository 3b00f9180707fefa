// The delivery service's network side: HTTP/1.1 over TLS 1.3, with bodies that flow only while they are permitted.
//
// One thread runs every connection asynchronously. Whatever may block runs on worker threads: the handler, renewals and
// slow reads. Each of the three has its own workers, so that a slow store cannot delay a revocation.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client/lib/host_port.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/tls_key.h"

namespace sanquan::cli {

using SteadyTime = std::chrono::steady_clock::time_point;

struct ServerRequest {
    std::string peer;  // IP address
    std::string method;
    std::string target;
    std::string authorization = {};
    std::string range = {};
    std::string language = {};
    // Only paid calls have these.
    std::string call_id = {};
    std::string retry = {};
    std::string content_type = {};
    std::string accept = {};
    std::string body = {};
};

// A body that is sent piece by piece. Its destructor may block.
class StreamedBody {
  public:
    StreamedBody() = default;
    StreamedBody(const StreamedBody&) = delete;
    StreamedBody& operator=(const StreamedBody&) = delete;
    virtual ~StreamedBody() = default;

    // Whether the next read() must run on a worker.
    [[nodiscard]] virtual bool next_read_blocks() const = 0;
    // Reads at least one byte. An error cuts the connection.
    virtual Result<std::size_t> read(std::span<char> buffer) = 0;
    // Until when bytes may be sent. An error cuts the connection. It is called every second, and may overlap a read().
    virtual Result<SteadyTime> renew() = 0;
    // How the sending ended. It must not block, and may overlap the other calls.
    virtual void end(std::uint64_t sent, const Status& outcome) = 0;
};

struct ServerResponse {
    unsigned status = 200;
    std::vector<std::pair<std::string, std::string>> headers = {};
    std::string text = {};  // the body, unless it is streamed
    std::shared_ptr<StreamedBody> body = {};
    std::uint64_t body_bytes = 0;
    SteadyTime permitted_until = {};
};

class CallHandler;
class NetworkThread;

struct ServerSettings {
    client::HostPort listen;
    ByteView certificate_pem;
    TlsKey key;
    std::function<ServerResponse(const ServerRequest&)> handler;
    std::function<void()> on_listening;
    // Makes the handler of everything below /v1/calls/. It is called after on_listening.
    std::function<std::unique_ptr<CallHandler>(NetworkThread&)> make_call_handler;
};

// Serves until SIGTERM or SIGINT. Running downloads and calls then get two more seconds. kAddressInUse, kKeyInvalid.
Status run_https_server(const ServerSettings& settings);

}  // namespace sanquan::cli
