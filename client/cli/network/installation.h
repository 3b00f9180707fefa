// `network join --install`: hands an organisation's nodes, portal, host and backups over to systemd. Main thread.
//
// The script lib/sanquan/hand-over knows the units and their folders. Each step can be repeated.
#pragma once

#include <string>
#include <vector>

#include "client/cli/founding/network_join.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// kBadRequest unless this is root, on a machine with systemd and Sanquan's units.
Status check_can_install(const Context& context);

// Writes the plan's keys for backups into the organisation's folder, unless it has some. kBadRequest, kIo.
Status keep_backup_keys(const Context& context, const JoinOptions& options);

// Copies the plan and the shared files there, so that a backup holds all that a repeated `join` needs. kIo.
Status keep_founding_files(const JoinOptions& options, const fs::path& plan_file);

// Returns the units that now run. A host waits for the ledger's first block. kIo, kTimeout, kServiceElsewhere.
Result<std::vector<std::string>> install_services(Context& context, const JoinOptions& options);

// The commands that start the organisation's planned portal and host without systemd.
std::string planned_service_commands(const JoinOptions& options);

}  // namespace sanquan::cli
