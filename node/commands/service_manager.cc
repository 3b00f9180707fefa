#include "node/commands/service_manager.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <system_error>

#include "node/base/log.h"

namespace sanquan::node {

void notify_service_manager(std::string_view state) {
    const char* const variable = std::getenv("NOTIFY_SOCKET");
    const std::string_view path = variable == nullptr ? "" : variable;
    ::sockaddr_un address{};
    if (path.empty() || path.size() >= sizeof address.sun_path) {
        return;
    }
    address.sun_family = AF_UNIX;
    path.copy(address.sun_path, path.size());
    if (path.front() == '@') {  // a name in the abstract namespace
        address.sun_path[0] = '\0';
    }
    const auto length = static_cast<::socklen_t>(offsetof(::sockaddr_un, sun_path) + path.size());
    const int channel = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (channel < 0 || ::sendto(channel, state.data(), state.size(), 0,
                                reinterpret_cast<const ::sockaddr*>(&address), length) < 0) {
        log(LogLevel::kWarn, "notify_failed", {{"error", std::generic_category().message(errno)}});
    }
    if (channel >= 0) {
        ::close(channel);
    }
}

}  // namespace sanquan::node
