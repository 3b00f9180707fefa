#include "client/support/http/local_user.h"

#include <arpa/inet.h>
#include <fmt/core.h>
#include <unistd.h>

#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

namespace sanquan::inline support {
namespace {

constexpr std::size_t kUserColumn = 7;
// The kernel may skip a line while other connections come and go.
constexpr int kSocketTableReads = 3;

std::string socket_end_text(const SocketEnd& end) {
    return fmt::format("{:08X}:{:04X}", htonl(end.address), end.port);
}

}  // namespace

bool is_held_by(std::istream& table, const SocketEnds& ends, unsigned user) {
    // SECURITY: only an established socket (01) counts, because one that was closed is listed as root's.
    const auto line_with = [&](const std::string& prefix) {
        return fmt::format(": {0}{1} {0}{2} 01 ", prefix, socket_end_text(ends.peer),
                           socket_end_text(ends.own));
    };
    const std::string wanted = line_with("");
    // Java reaches IPv4 addresses through IPv6 sockets.
    const std::string mapped = line_with(fmt::format("{:024X}", htonl(0xFFFF)));
    for (std::string line; std::getline(table, line);) {
        if (line.find(wanted) != std::string::npos || line.find(mapped) != std::string::npos) {
            std::istringstream words(line);
            const std::vector<std::string> columns(std::istream_iterator<std::string>(words), {});
            return columns.size() > kUserColumn && columns[kUserColumn] == std::to_string(user);
        }
    }
    return false;
}

bool is_own_connection(const SocketEnds& ends) {
    for (int reads = 0; reads < kSocketTableReads; ++reads) {
        for (const char* name : {"/proc/net/tcp", "/proc/net/tcp6"}) {
            if (std::ifstream table(name); is_held_by(table, ends, ::geteuid())) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace sanquan::inline support
