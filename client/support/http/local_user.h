// Who is at the other end of a connection on this machine. Any thread.
#pragma once

#include <cstdint>
#include <istream>

namespace sanquan::inline support {

// An IPv4 address and a port, in the machine's own byte order.
struct SocketEnd {
    std::uint32_t address = 0;
    std::uint16_t port = 0;
};

struct SocketEnds {
    SocketEnd peer;
    SocketEnd own;
};

// Whether `table`, which has the form of /proc/net/tcp or tcp6, says that `user` holds the peer's end.
bool is_held_by(std::istream& table, const SocketEnds& ends, unsigned user);

// Whether the user who runs this program holds it. False if the system does not tell.
bool is_own_connection(const SocketEnds& ends);

}  // namespace sanquan::inline support
