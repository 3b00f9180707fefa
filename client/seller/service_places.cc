#include "client/seller/service_places.h"

namespace sanquan::seller {
namespace {

std::string service_place_text(const client::HostPort& place) {
    return client::host_port(place.host, std::to_string(place.port));
}

}  // namespace

// A published name or public address often belongs to a router, so the service then listens on all addresses.
client::HostPort ServicePlaces::listening() const {
    if (listen || client::is_loopback(published.host)) {
        return listen.value_or(published);
    }
    const bool is_version_4 = client::host_kind(published.host) == client::HostKind::kAddress &&
                              published.host.find(':') == std::string::npos;
    return {is_version_4 ? "0.0.0.0" : "", published.port};
}

std::string ServicePlaces::watched() const { return service_place_text(watch.value_or(published)); }

bool ServicePlaces::holds_watched() const {
    return client::is_loopback(listening().host) && service_place_text(listening()) == watched();
}

bool ServicePlaces::is_behind_proxy() const {
    return listen && (listen->port != published.port ||
                      (client::is_loopback(listen->host) && !client::is_loopback(published.host)));
}

// Scrape configurations of earlier releases use the buyers' port. A proxy on this machine makes every visitor look local,
// and a visitor can forge Host, so only a listener of their own keeps the metrics private there.
bool ServicePlaces::shows_metrics_to(const ServerRequest& request) const {
    const std::string& host = request.header("Host");
    const std::string buyers = service_place_text(published);
    const bool came_by_proxy = is_behind_proxy() && (host == buyers || host + ":443" == buyers);
    return !metrics && client::is_loopback(request.peer) && !came_by_proxy;
}

}  // namespace sanquan::seller
