// Ports that nobody uses right now.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::inline support {

// `count` different TCP ports that are free on `host` at this moment; kBadRequest (no address of this machine), kIo (all
// are taken).
Result<std::vector<std::uint16_t>> free_ports(const std::string& host, std::size_t count);

// Whether another program listens there. False if `host` is not an IP address.
bool is_port_taken(const std::string& host, std::uint16_t port);

// kBadRequest if another program listens on the port.
Status check_port_free(const std::string& host, std::uint16_t port);

// A port of 127.0.0.1 that the system chooses, for a program that starts at once; 0 if none is free.
std::uint16_t ephemeral_port();

}  // namespace sanquan::inline support
