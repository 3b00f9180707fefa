#include "client/support/free_ports.h"

#include <fmt/core.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <bit>
#include <cerrno>
#include <list>
#include <system_error>

#include "ledger/base/host_name.h"
#include "ledger/crypto/random.h"

namespace sanquan::inline support {
namespace {

constexpr std::size_t kFirstPort = 20'000;
constexpr std::size_t kPortRange = 12'000;

// A TCP socket that holds a port for as long as it lives.
class BoundPort {
  public:
    // With `reuse`, connections that are still closing do not count, as for a server.
    BoundPort(const std::string& host, std::uint16_t port, bool reuse) {
        addrinfo wanted{};
        wanted.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
        wanted.ai_socktype = SOCK_STREAM;
        addrinfo* found = nullptr;
        if (::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found) != 0) {
            return;
        }
        const int flag = reuse ? 1 : 0;
        socket_ = ::socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const bool is_bound =
            socket_ >= 0 &&
            ::setsockopt(socket_, SOL_SOCKET, SO_REUSEADDR, &flag, sizeof flag) == 0 &&
            ::bind(socket_, found->ai_addr, found->ai_addrlen) == 0;
        error_ = is_bound ? 0 : errno;
        ::freeaddrinfo(found);
    }
    BoundPort(const BoundPort&) = delete;
    BoundPort& operator=(const BoundPort&) = delete;
    ~BoundPort() {
        if (socket_ >= 0) {
            ::close(socket_);
        }
    }

    // An `errno`, or 0.
    [[nodiscard]] int error() const { return error_; }

    // For an IPv4 address.
    [[nodiscard]] std::uint16_t number() const {
        sockaddr bound{};
        socklen_t size = sizeof bound;
        return ::getsockname(socket_, &bound, &size) == 0
                   ? ntohs(std::bit_cast<sockaddr_in>(bound).sin_port)
                   : std::uint16_t{0};
    }

  private:
    int socket_ = -1;
    int error_ = EADDRNOTAVAIL;
};

}  // namespace

Result<std::vector<std::uint16_t>> free_ports(const std::string& host, std::size_t count) {
    if (!is_ip_address(host.substr(0, host.find('%')))) {
        return fail(Code::kBadRequest, fmt::format("'{}' is not an address", host));
    }
    // Below the range from which systems take ports for outgoing connections (32768 up): one of
    // those could occupy a port between now and the start of the node. All stay bound until the
    // last is known.
    std::list<BoundPort> held;
    std::vector<std::uint16_t> ports;
    std::size_t candidate = random_number() % kPortRange;
    for (std::size_t tried = 0; ports.size() < count; ++tried, ++candidate) {
        if (tried == kPortRange) {
            return fail(Code::kIo, "no free ports on " + host);
        }
        const auto port = static_cast<std::uint16_t>(kFirstPort + candidate % kPortRange);
        const int error = held.emplace_back(host, port, /*reuse=*/false).error();
        if (error == 0) {
            ports.push_back(port);
        } else if (error == EADDRINUSE) {
            held.pop_back();
        } else {
            return fail(Code::kBadRequest,
                        fmt::format("this machine cannot listen on {}: {}; name one of its "
                                    "addresses with --listen, or 0.0.0.0 for all of them",
                                    host, std::system_category().message(error)));
        }
    }
    return ports;
}

std::uint16_t ephemeral_port() { return BoundPort("127.0.0.1", 0, /*reuse=*/false).number(); }

bool is_port_taken(const std::string& host, std::uint16_t port) {
    return BoundPort(host, port, /*reuse=*/true).error() == EADDRINUSE;
}

Status check_port_free(const std::string& host, std::uint16_t port) {
    // A name may stand for any address of this machine.
    if (is_port_taken(is_ip_address(host) ? host : "0.0.0.0", port)) {
        return fail(Code::kBadRequest, fmt::format("port {} is in use on {}; stop the program that "
                                                   "has it, or choose another --base-port",
                                                   port, host));
    }
    return {};
}

}  // namespace sanquan::inline support
