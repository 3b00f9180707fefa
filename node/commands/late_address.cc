#include "node/commands/late_address.h"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <memory>
#include <string>
#include <thread>

#include "node/base/log.h"
#include "node/commands/service_manager.h"

namespace sanquan::node {
namespace {

constexpr std::chrono::milliseconds kAddressPause{200};
constexpr unsigned kPausesPerLine = 300;  // a minute

// Binds to port 0, so that it takes nothing from a node that is running.
bool lacks_address(const std::string& host) {
    ::addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST;
    hints.ai_socktype = SOCK_STREAM;
    ::addrinfo* found = nullptr;
    if (::getaddrinfo(host.c_str(), "0", &hints, &found) != 0) {
        return false;
    }
    const std::unique_ptr<::addrinfo, decltype(&::freeaddrinfo)> address(found, &::freeaddrinfo);
    const int probe = ::socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (probe < 0) {
        return false;
    }
    const bool lacks =
        ::bind(probe, address->ai_addr, address->ai_addrlen) != 0 && errno == EADDRNOTAVAIL;
    ::close(probe);
    return lacks;
}

// All in one text, because the log drops an event that repeats within a second.
std::string missing_addresses(const NodeConfig& config) {
    std::string missing;
    if (lacks_address(config.peer_listen.host)) {
        missing = config.peer_listen.text();
    }
    if (config.client.enabled && lacks_address(config.client.listen.host)) {
        missing += missing.empty() ? "" : ",";
        missing += config.client.listen.text();
    }
    return missing;
}

}  // namespace

void wait_for_addresses(const NodeConfig& config) {
    std::string missing = missing_addresses(config);
    if (missing.empty()) {
        return;
    }
    for (unsigned pauses = 0; !missing.empty(); ++pauses) {
        if (pauses % kPausesPerLine == 0) {
            log(LogLevel::kWarn, "waiting_for_address",
                {{"address", missing},
                 {"action",
                  "none if the network is still coming up; otherwise correct listen in node.toml, "
                  "where 0.0.0.0 means every address, and restart the node"}});
            notify_service_manager("STATUS=Waiting for the address " + missing);
        }
        std::this_thread::sleep_for(kAddressPause);
        missing = missing_addresses(config);
    }
    log(LogLevel::kInfo, "address_arrived");
    notify_service_manager("STATUS=");
}

}  // namespace sanquan::node
