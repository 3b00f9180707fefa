// The ways to a server from inside a company: directly, or through a tunnel of its web proxy (RFC 9110, 9.3.6).
//
// The environment decides, as docs/reference/configuration.md describes. Each connection attempt has its own ServerWays; any thread.
// SECURITY: messages name a proxy by its variable alone. Its value may hold a password, and a seller's errors reach buyers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/lib/host_port.h"
#include "ledger/base/result.h"

namespace sanquan::client {

struct WebProxy {
    HostPort address;
    std::string authorization;  // for Proxy-Authorization; empty without a user
};

// [http://][USER:PASSWORD@]HOST[:PORT][/], where user and password may be percent-encoded.
std::optional<WebProxy> parse_web_proxy(std::string_view url);

// Whether a list in the style of no_proxy names the server.
bool is_proxy_exception(std::string_view list, const HostPort& server);

class ServerWays {
  public:
    // Other programs read https_proxy too, so a user who sets it need not mean every connection of ours.
    enum class Proxies : std::uint8_t { kAny, kOnlyOurOwn };

    // Only the direct way.
    ServerWays() = default;
    // kUnreachable if SANQUAN_PROXY is malformed, or its password has just been refused.
    static Result<ServerWays> to(const HostPort& server, Proxies proxies);

    // Of the present way; null if that is the direct one.
    [[nodiscard]] const WebProxy* proxy() const { return is_tunnel_ ? &*proxy_ : nullptr; }
    [[nodiscard]] bool has_choice() const { return has_choice_; }

    // The process will try the present way first from now on.
    void note_success() const;
    // Takes the other way, and returns whether that is still untried. `proxy_status` answered CONNECT, or is 0.
    bool turn_after(Error failure, unsigned proxy_status);
    // What became of each way, and why a proxy that is set was not used. A failure must have been noted.
    [[nodiscard]] Error failure() const;

  private:
    [[nodiscard]] std::string proxy_refusal(unsigned status) const;

    std::string server_;
    std::string variable_;
    std::optional<WebProxy> proxy_;
    std::string why_unused_;
    bool has_choice_ = false;
    bool is_tunnel_ = false;
    std::optional<Error> direct_failure_;
    std::optional<Error> tunnel_failure_;
};

}  // namespace sanquan::client
