// Plain HTTP/1.1 on 127.0.0.1, the side of `sanquan console` that faces the browser. `sanquan proxy` uses it too.
//
// Calls block, with deadlines. Each connection belongs to one thread of a fixed pool.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/base/result.h"

namespace sanquan::cli {

using HeaderMap = std::map<std::string, std::string>;

struct BrowserRequest {
    std::string method;
    std::string target;
    HeaderMap headers;  // by lower-case name; repeated ones are joined with commas
    std::string body;

    [[nodiscard]] std::string path() const { return target.substr(0, target.find('?')); }
    // The header's value, or an empty text.
    [[nodiscard]] std::string header(const std::string& name) const {
        const auto found = headers.find(name);
        return found == headers.end() ? std::string() : found->second;
    }
};

// SECURITY: a web site may point its own name at 127.0.0.1. Host may name any port, so that an SSH tunnel works.
bool names_this_machine(const BrowserRequest& request);

class BrowserConnection {
  public:
    virtual ~BrowserConnection() = default;

    // The next request, or nothing once the connection has ended. It refuses malformed and oversized requests itself.
    virtual std::optional<BrowserRequest> read() = 0;
    // Answers the request, leaving out empty headers. Without `body`, the answer is a stream that `write` continues.
    virtual void answer(unsigned status, HeaderMap headers,
                        std::optional<std::string_view> body) = 0;
    // Answers with problem details (RFC 9457), as a node would.
    virtual void refuse(unsigned status, const Error& error) = 0;
    // Sends bytes; false when the browser is gone.
    virtual bool write(std::string_view bytes) = 0;
    // Whether the browser belongs to the user who runs this program.
    [[nodiscard]] virtual bool is_own_user() const = 0;
};

// A browser opens six. Further connections wait in the listen queue.
constexpr std::size_t kBrowserConnectionsMax = 64;

// Listens on `port` (0 picks a free one), reports it, and then serves until the process ends; kAddressInUse.
Status serve_browsers(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(BrowserConnection&)>& on_connection,
                      std::size_t connections_max = kBrowserConnectionsMax);

}  // namespace sanquan::cli
