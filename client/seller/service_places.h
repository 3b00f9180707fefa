// Where a service listens and looks for other copies, and who may read its metrics on the buyers' port. Pure.
#pragma once

#include <optional>
#include <string>

#include "client/lib/host_port.h"
#include "client/support/http/request.h"

namespace sanquan::seller {

struct ServicePlaces {
    client::HostPort published;
    // The operator's choices.
    std::optional<client::HostPort> listen = {};
    std::optional<client::HostPort> watch = {};
    std::optional<client::HostPort> metrics = {};

    // An empty host stands for all addresses of both families.
    [[nodiscard]] client::HostPort listening() const;
    // HOST:PORT.
    [[nodiscard]] std::string watched() const;
    // Whether the watched address is this very socket, so that no other copy can answer there while this one does.
    [[nodiscard]] bool holds_watched() const;
    [[nodiscard]] bool is_behind_proxy() const;
    [[nodiscard]] bool shows_metrics_to(const ServerRequest& request) const;
};

}  // namespace sanquan::seller
