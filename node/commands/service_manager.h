// Tells systemd how the node is doing, by the protocol of sd_notify(3).
#pragma once

#include <string_view>

namespace sanquan::node {

// Sends `state`, such as "READY=1", to $NOTIFY_SOCKET. Does nothing without that variable, and never blocks.
void notify_service_manager(std::string_view state);

}  // namespace sanquan::node
