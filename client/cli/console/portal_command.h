// `sanquan console --portal`: the console for all members of an exchange, at one public address.
#pragma once

#include <filesystem>

#include "client/cli/shell/command.h"
#include "ledger/display/console_files.h"

namespace sanquan::cli {

// Serves until SIGTERM or SIGINT. kBadConfig, kAddressInUse, kKeyInvalid, kIo.
Status run_portal(Context& context, const std::filesystem::path& settings_file, ConsoleFiles files);

}  // namespace sanquan::cli
