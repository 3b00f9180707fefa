// The server for the network: HTTP/1.1 over TLS 1.3, with bodies that flow only while they are permitted.
//
// One thread runs every connection asynchronously. Whatever may block runs on worker threads: the handler, renewals and
// slow reads. Each of the three has its own workers, so that a slow store cannot delay a revocation.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "client/lib/host_port.h"
#include "client/support/http/request.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/tls_key.h"

namespace sanquan::inline support {

using SteadyTime = std::chrono::steady_clock::time_point;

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
    HeaderList headers = {};
    std::string text = {};  // the body, unless it is streamed
    std::shared_ptr<StreamedBody> body = {};
    std::uint64_t body_bytes = 0;
    SteadyTime permitted_until = {};
};

class AsyncHandler;
class NetworkThread;

// The requests that are answered on the network thread.
struct AsyncRoute {
    std::string_view prefix;  // of the target
    std::size_t body_bytes_max = 0;
    std::size_t origin_answer_bytes_max = 0;
    // It is called after on_listening.
    std::function<std::unique_ptr<AsyncHandler>(NetworkThread&)> make_handler;
};

struct ServerSettings {
    client::HostPort listen;  // an empty host: all addresses, of both families
    ByteView certificate_pem;
    TlsKey key;
    std::function<ServerResponse(const ServerRequest&)> handler;
    std::function<void()> on_listening;
    AsyncRoute async;
    // The network thread asks it several times a second.
    std::function<bool()> must_stop;
    // Unless it is 0, `handler` gets bodies of up to this size.
    std::size_t body_bytes_max = 0;
};

// Serves until it must stop. Running requests then get two more seconds. kAddressInUse, kKeyInvalid.
Status run_https_server(const ServerSettings& settings);

}  // namespace sanquan::inline support
