// A handler that runs on the network thread and must never block it. It suits small requests, for which a hand-over between
// threads would cost as much as all the rest.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "client/support/http/server.h"

namespace sanquan::inline support {

// An HTTP service to which a handler passes requests on.
struct Origin {
    bool is_tls = false;
    client::HostPort place = {};
    std::string ca_file = {};  // empty: the system's authorities
};

struct OriginAnswer {
    unsigned status = 0;
    std::string content_type = {};
    std::string body = {};
    HeaderList headers = {};  // the values of a repeated one are joined with commas
    bool may_be_cut = false;  // only the connection's end marked the body's end
};

using OriginReply = std::function<void(Result<OriginAnswer>)>;

// Only the network thread calls it. Each callback runs there too, later, and not at all once the server has stopped.
class NetworkThread {
  public:
    enum class Workers : std::uint8_t { kHandlers, kRenewals, kDisk };

    NetworkThread() = default;
    NetworkThread(const NetworkThread&) = delete;
    NetworkThread& operator=(const NetworkThread&) = delete;
    virtual ~NetworkThread() = default;

    virtual void offload(Workers workers, std::function<void()> work,
                         std::function<void()> done) = 0;

    // Sends the bytes of one HTTP request. kCallFailed, whose text does not name the origin.
    virtual void forward(const Origin& origin, std::string request,
                         std::chrono::milliseconds timeout, OriginReply reply) = 0;
};

class AsyncHandler {
  public:
    using Reply = std::function<void(ServerResponse)>;

    AsyncHandler() = default;
    AsyncHandler(const AsyncHandler&) = delete;
    AsyncHandler& operator=(const AsyncHandler&) = delete;
    virtual ~AsyncHandler() = default;

    virtual void answer(ServerRequest request, Reply reply) = 0;
    // Several times a second.
    virtual void tick(SteadyTime now) = 0;
    // After the connections and the workers have ended. It may block.
    virtual void stop() = 0;
};

}  // namespace sanquan::inline support
