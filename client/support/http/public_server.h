// The server for anybody's browser, with a certificate or behind a web server. Each connection has a thread while it lasts.
//
// A request's `peer` is its visitor (ip_address.h). No body is read until the handler asks, so it can refuse first.
#pragma once

#include <filesystem>
#include <functional>
#include <vector>

#include "client/lib/host_port.h"
#include "client/support/http/ip_address.h"
#include "client/support/http/loopback.h"

namespace sanquan::inline support {

struct PublicServer {
    client::HostPort listen;                 // port 0 picks a free one
    std::filesystem::path certificate = {};  // PEM, with its chain; empty: plain HTTP
    std::filesystem::path key = {};          // PEM, without a passphrase
    std::vector<AddressRange> web_servers = {};
    std::size_t connections_max = 1'024;
    HeaderMap headers = {};  // for every answer
};

struct PublicHooks {
    // An error ends the server before its first connection.
    std::function<Status(std::uint16_t port)> on_listening;
    std::function<void(LocalConnection&)> on_connection;
    // It is asked several times a second.
    std::function<bool()> must_stop;
};

// Serves until it must stop. Running requests then get two more seconds. kAddressInUse, kKeyInvalid.
Status serve_public(const PublicServer& server, const PublicHooks& hooks);

}  // namespace sanquan::inline support
