#include "node/net/silent_link.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>

namespace sanquan::node {

bool is_link_silent(int socket) {
    // Three probes, a second apart, and time for the last one's answer. A poor line often loses one or two.
    constexpr unsigned kSilentMs = 3'500;
    // Time alone would accuse a peer whose buffer is full, which is probed ever more rarely.
    constexpr int kUnansweredPackets = 3;
    ::tcp_info link{};
    ::socklen_t size = sizeof link;
    return ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &link, &size) == 0 &&
           std::min(link.tcpi_last_ack_recv, link.tcpi_last_data_recv) >= kSilentMs &&
           link.tcpi_probes + link.tcpi_retransmits >= kUnansweredPackets;
}

}  // namespace sanquan::node
