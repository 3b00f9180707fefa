// The console for all members of an exchange, at one public address. `sanquan console --portal` runs it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>

#include "client/support/session.h"
#include "ledger/crypto/signature.h"
#include "ledger/display/console_files.h"

namespace sanquan::portal {

struct PortalHooks {
    std::function<void(const std::string& url, std::uint16_t port)> on_listening;
    // One JSON line at a time, from any thread.
    std::function<void(const std::string& line)> on_log;
    // It is asked several times a second.
    std::function<bool()> must_stop;
    // Verifies a file of `sanquan join`, and returns the applicant's key. Any thread.
    std::function<Result<PublicKey>(const Chain&, const Bytes& file)> verify_application;
};

// Serves until it must stop. kBadConfig, kAddressInUse, kKeyInvalid, kIo.
Status run_portal(Session& session, const std::filesystem::path& settings_file, ConsoleFiles files,
                  const PortalHooks& hooks);

}  // namespace sanquan::portal
