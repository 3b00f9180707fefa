#include "client/lib/web_proxy.h"

#include <arpa/inet.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <initializer_list>
#include <memory>
#include <mutex>
#include <set>
#include <utility>

#include "client/lib/call_headers.h"
#include "client/lib/route_path.h"
#include "client/lib/take_text.h"
#include "ledger/base/bytes.h"
#include "ledger/base/host_name.h"
#include "ledger/base/number.h"

namespace sanquan::client {
namespace {

constexpr const char* kOwnProxyVariable = "SANQUAN_PROXY";
constexpr std::size_t kTunnelledServersMax = 4'096;
// Callers retry, and a company locks an account after a few wrong passwords.
constexpr std::chrono::minutes kRefusedLoginPause{1};

struct ProxySetting {
    std::string variable;
    std::string value;
};

ProxySetting first_setting(std::initializer_list<const char*> variables) {
    for (const char* variable : variables) {
        if (const char* value = std::getenv(variable); value != nullptr && *value != '\0') {
            return {variable, value};
        }
    }
    return {};
}

struct ProxyMemory {
    std::mutex mutex;
    std::set<std::string> tunnelled_servers;
    std::string refused_login;
    unsigned refused_with = 0;
    std::chrono::steady_clock::time_point refused_until;
};

ProxyMemory& proxy_memory() {
    // Never destroyed, since a detached thread may connect while the process ends.
    static auto* const memory = std::make_unique<ProxyMemory>().release();
    return *memory;
}

std::string basic_authorization(std::string_view login) {
    std::string plain = decode_escapes(login);
    plain += login.find(':') == std::string_view::npos ? ":" : "";
    std::string encoded((2 * plain.size()) + 4, '\0');
    encoded.resize(static_cast<std::size_t>(
        EVP_EncodeBlock(reinterpret_cast<unsigned char*>(encoded.data()), as_octets(plain),
                        static_cast<int>(plain.size()))));
    return "Basic " + encoded;
}

// Tinyproxy answers a wrong password with 401.
bool asks_for_login(unsigned status) { return status == 407 || status == 401; }

// `range` is ADDRESS or ADDRESS/BITS.
bool is_in_address_range(const std::string& address, std::string_view range) {
    const int family = is_ipv4(address) ? AF_INET : AF_INET6;
    const unsigned all_bits = family == AF_INET ? 32 : 128;
    const std::string start(take_until(range, "/"));
    const unsigned bits = range.empty() ? all_bits : parse_whole<unsigned>(range).value_or(~0U);
    std::array<std::uint8_t, 16> ours{};
    std::array<std::uint8_t, 16> theirs{};
    bool is_inside = bits <= all_bits && ::inet_pton(family, address.c_str(), ours.data()) == 1 &&
                     ::inet_pton(family, start.c_str(), theirs.data()) == 1;
    for (unsigned bit = 0; is_inside && bit < bits; ++bit) {
        is_inside = ((ours.at(bit / 8) ^ theirs.at(bit / 8)) & (0x80 >> (bit % 8))) == 0;
    }
    return is_inside;
}

bool exception_fits(std::string_view entry, const HostPort& server) {
    if (const auto parts = split_host_port(entry)) {
        entry = parts->port == server.port ? parts->host : "";
    } else if (entry.starts_with('[') && entry.ends_with(']')) {
        entry = entry.substr(1, entry.size() - 2);
    }
    if (entry == "*") {
        return true;
    }
    if (is_ip_address(server.host)) {
        return is_in_address_range(server.host, entry);
    }
    entry.remove_prefix(std::min(entry.find_first_not_of("*."), entry.size()));
    return !entry.empty() && ('.' + lower_ascii(server.host)).ends_with('.' + lower_ascii(entry));
}

// Empty if nothing speaks against the proxy.
std::string why_proxy_is_unused(const ProxySetting& chosen, const HostPort& server,
                                ServerWays::Proxies proxies) {
    const ProxySetting exceptions = first_setting({"no_proxy", "NO_PROXY"});
    if (first_setting({kOwnProxyVariable}).value == "none") {
        return "SANQUAN_PROXY is none; unset that to use it";
    }
    if (is_proxy_exception(exceptions.value, server)) {
        return exceptions.variable + " covers this host; take it out there to use the proxy";
    }
    if (chosen.variable == kOwnProxyVariable) {
        return {};
    }
    if (!parse_web_proxy(chosen.value)) {
        return "it is not of the form http://HOST:PORT; set SANQUAN_PROXY to such a proxy";
    }
    if (proxies == ServerWays::Proxies::kOnlyOurOwn ||
        lower_ascii(chosen.variable) == "http_proxy") {
        return "that variable does not apply here; set SANQUAN_PROXY to its value to use it";
    }
    return {};
}

}  // namespace

std::optional<WebProxy> parse_web_proxy(std::string_view url) {
    url = url.substr(0, url.find_last_not_of("/ \r\n") + 1);
    if (url.find("://") != std::string_view::npos &&
        lower_ascii(take_until(url, "://")) != "http") {
        return std::nullopt;
    }
    WebProxy proxy;
    if (const std::size_t end = url.rfind('@'); end != std::string_view::npos) {
        proxy.authorization = basic_authorization(url.substr(0, end));
        url.remove_prefix(end + 1);
    }
    const std::string address = std::string(url) + (split_host_port(url) ? "" : ":80");
    const auto parts = split_host_port(address);
    if (!parts) {
        return std::nullopt;
    }
    proxy.address = {std::string(parts->host), parts->port};
    // The names of containers may have underscores.
    std::string name = proxy.address.host;
    std::ranges::replace(name, '_', 'x');
    return host_kind(name) == HostKind::kInvalid ? std::nullopt : std::optional(proxy);
}

bool is_proxy_exception(std::string_view list, const HostPort& server) {
    while (!list.empty()) {
        for (std::string_view words = take_until(list, ","); !words.empty();) {
            if (exception_fits(take_until(words, " "), server)) {
                return true;
            }
        }
    }
    return false;
}

Result<ServerWays> ServerWays::to(const HostPort& server, Proxies proxies) {
    ProxySetting chosen = first_setting({kOwnProxyVariable});
    const bool is_own = !chosen.value.empty() && chosen.value != "none";
    if (!is_own) {
        chosen = first_setting(
            {"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "http_proxy", "HTTP_PROXY"});
    }
    ServerWays ways;
    if (chosen.value.empty()) {
        return ways;
    }
    ways.variable_ = chosen.variable;
    ways.why_unused_ = why_proxy_is_unused(chosen, server, proxies);
    if (!ways.why_unused_.empty()) {
        return ways;
    }
    ways.proxy_ = parse_web_proxy(chosen.value);
    if (!ways.proxy_) {
        return fail(
            Code::kUnreachable,
            "SANQUAN_PROXY must be http://HOST:PORT, http://USER:PASSWORD@HOST:PORT or none");
    }
    ways.server_ = host_port(server.host, std::to_string(server.port));
    ProxyMemory& memory = proxy_memory();
    const std::scoped_lock lock(memory.mutex);
    if (ways.proxy_->authorization == memory.refused_login &&
        std::chrono::steady_clock::now() < memory.refused_until) {
        ways.tunnel_failure_ =
            Error{Code::kUnreachable, "the web proxy in " + ways.variable_ + " " +
                                          ways.proxy_refusal(memory.refused_with)};
        return is_own ? tl::unexpected(ways.failure()) : Result<ServerWays>(ways);
    }
    ways.has_choice_ = !is_own;
    ways.is_tunnel_ = is_own || memory.tunnelled_servers.contains(ways.server_);
    return ways;
}

void ServerWays::note_success() const {
    if (!direct_failure_ && !tunnel_failure_) {
        return;
    }
    ProxyMemory& memory = proxy_memory();
    const std::scoped_lock lock(memory.mutex);
    if (is_tunnel_ && memory.tunnelled_servers.size() < kTunnelledServersMax) {
        memory.tunnelled_servers.insert(server_);
    } else {
        memory.tunnelled_servers.erase(server_);
    }
}

std::string ServerWays::proxy_refusal(unsigned status) const {
    const std::string code = " (HTTP " + std::to_string(status) + ")";
    if (asks_for_login(status)) {
        return proxy_->authorization.empty()
                   ? "wants a user and password" + code +
                         "; write them as http://USER:PASSWORD@HOST:PORT"
                   : "refused the user and password" + code +
                         "; check them, and that it accepts Basic authentication";
    }
    if (status == 403) {
        return "forbids this connection (HTTP 403); ask its administrator to allow CONNECT to this "
               "host and port";
    }
    return "did not connect to the server" + code;
}

bool ServerWays::turn_after(Error failure, unsigned proxy_status) {
    const std::string proxy = "the web proxy in " + variable_;
    if (!is_tunnel_) {
        direct_failure_ = std::move(failure);
    } else if (proxy_status / 100 == 2) {
        tunnel_failure_ = Error{failure.code, "through " + proxy + ": " + failure.context};
    } else if (proxy_status == 0) {
        tunnel_failure_ =
            Error{Code::kUnreachable, proxy + " opened no tunnel: " + failure.context};
    } else {
        tunnel_failure_ = Error{Code::kUnreachable, proxy + " " + proxy_refusal(proxy_status)};
    }
    if (is_tunnel_ && asks_for_login(proxy_status) && !proxy_->authorization.empty()) {
        ProxyMemory& memory = proxy_memory();
        const std::scoped_lock lock(memory.mutex);
        memory.refused_login = proxy_->authorization;
        memory.refused_with = proxy_status;
        memory.refused_until = std::chrono::steady_clock::now() + kRefusedLoginPause;
    }
    is_tunnel_ = has_choice_ ? !is_tunnel_ : is_tunnel_;
    return has_choice_ && !(direct_failure_ && tunnel_failure_);
}

Error ServerWays::failure() const {
    Error failure = direct_failure_ ? *direct_failure_ : *tunnel_failure_;
    if (direct_failure_ && tunnel_failure_) {
        failure.context += "; " + tunnel_failure_->context;
    }
    if (tunnel_failure_ && tunnel_failure_->code == Code::kWrongServer) {
        failure.code = Code::kWrongServer;
        failure.context += "; if the proxy inspects TLS, ask its administrator to exempt this host";
    }
    const std::string why =
        has_choice_ && !tunnel_failure_
            ? "the time ran out; set SANQUAN_PROXY to its value to use it at once"
            : why_unused_;
    if (!why.empty()) {
        failure.context += "; the web proxy in " + variable_ + " was not used, because " + why;
    }
    return failure;
}

}  // namespace sanquan::client
