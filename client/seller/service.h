// A seller's or a host's delivery service, from its start to its end. It needs neither a terminal nor a key that can sell or pay.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>

#include "client/lib/host_port.h"
#include "client/seller/calls/known_meters.h"
#include "client/seller/health/stock_settings.h"
#include "client/seller/host/host_settings.h"
#include "client/seller/ledger_link.h"
#include "client/seller/service_keys.h"
#include "client/seller/service_listener.h"
#include "client/seller/service_places.h"
#include "client/support/open_file.h"
#include "client/support/session.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

// A service's folder, from which no other service runs while this value lives.
struct HeldFolder {
    std::filesystem::path path;
    OpenFile lock;
    ServedCounts counts;
};

struct ServiceSettings {
    LedgerLinkSettings ledger;
    ServiceKeys keys;  // the ledger must list both
    ServicePlaces places;
    std::size_t downloads_per_buyer = 0;
    ClaimSchedule claims = {};
    bool keeps_copies = true;  // of the listed files that were sold
    // Called before a takeover, because the seller may have published another address or other keys. An error ends the service.
    std::function<Status(client::HostPort& published)> refresh;
    std::optional<HostSettings> host = {};  // if it delivers for others
    StockSettings stock = {};
};

// Hold the folder before you make or publish its keys. kAddressInUse if a service runs from it; kBadFileList.
Result<HeldFolder> hold_folder(const std::filesystem::path& folder);

// The session's chain and nodes, and the heartbeat of its genesis. kBadProfile.
Result<LedgerLinkSettings> load_ledger_link_settings(Session& session, const std::string& seller);

// Serves, or stands by while another copy does, until SIGTERM or SIGINT. kAddressInUse, kKeyInvalid.
Status run_service(const HeldFolder& folder, const ServiceSettings& settings,
                   ServiceListener& listener);

}  // namespace sanquan::seller
