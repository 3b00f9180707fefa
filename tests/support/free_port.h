// Ports for servers that a test starts.
#pragma once

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstdint>

#include "ledger/base/assert.h"

namespace sanquan::testing {

// A socket that holds this port of the loopback interface, or -1.
inline int bound_socket(int type, std::uint16_t port) {
    const int socket = ::socket(AF_INET, type | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    if (::bind(socket, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0) {
        return socket;
    }
    ::close(socket);
    return -1;
}

// A port that no outgoing connection and no other test takes, even while its server is down.
// As in tests/e2e/ports.py, the process claims it until it ends, by holding the UDP port of that number.
inline std::uint16_t free_port() {
    constexpr std::uint16_t kFirst = 12'000;
    constexpr std::uint16_t kEnd = 20'000;
    for (std::uint16_t port = kFirst;; ++port) {
        SANQUAN_ASSERT(port < kEnd);
        const int claim = bound_socket(SOCK_DGRAM, port);
        if (claim < 0) {
            continue;
        }
        if (const int probe = bound_socket(SOCK_STREAM, port); probe >= 0) {
            ::close(probe);
            return port;
        }
        ::close(claim);
    }
}

}  // namespace sanquan::testing
