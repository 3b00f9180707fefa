// The options with which `sanquan serve` and its commands for keys mean an organisation's host, not its own service.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "client/seller/host/host_settings.h"
#include "client/seller/service_keys.h"

namespace sanquan::cli {

// An empty text was not given.
struct HostFlags {
    bool is_host = false;
    std::string sector;
    std::string portal;
    std::string quota;
    std::string store;
    std::string keep;

    // For a command that the user is told to run.
    [[nodiscard]] std::string word() const { return is_host ? " --host" : ""; }
};

// --host, and what a host publishes.
void add_host_offer_options(Subcommand& command, HostFlags& flags);
// What only the running service needs.
void add_host_storage_options(Subcommand& serve, HostFlags& flags);

// The service that the flags mean. kBadRequest for a host's option without --host; kHostedElsewhere.
Result<seller::PublishedService> load_chosen_service(Context& context, const std::string& as,
                                                     const HostFlags& flags);
// Puts --sector and --portal into the offer, and returns whether that has changed it.
bool apply_host_offer(const HostFlags& flags, seller::PublishedService& service);

// Nothing without --host. kBadRequest, kBadFileList.
Result<std::optional<seller::HostSettings>> load_host_settings(const Context& context,
                                                               const HostFlags& flags,
                                                               const std::filesystem::path& folder);

}  // namespace sanquan::cli
