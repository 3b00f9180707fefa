// The console for the user of this machine, on 127.0.0.1. `sanquan console` runs it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>

#include "client/portal/local/local_delivery.h"
#include "client/portal/local/paper_proxy.h"
#include "ledger/display/console_files.h"

namespace sanquan::portal {

struct LocalConsole {
    std::uint16_t port = 0;
    std::filesystem::path bank_folder;
    std::function<void(std::uint16_t port)> on_listening;
    OnResumed on_resumed;
    PaperProxy papers;
};

// Serves until the process ends. kAddressInUse, kBadProfile.
Status run_local_console(Session& session, const LocalConsole& console, ConsoleFiles files);

}  // namespace sanquan::portal
