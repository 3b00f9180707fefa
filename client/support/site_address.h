// The web address at which this profile's user reaches the console, for the links that commands print.
#pragma once

#include <filesystem>
#include <string>

#include "client/support/session.h"

namespace sanquan::inline support {

// The folder of client.toml.
std::filesystem::path profile_home(const Session& session);

// The portal that --papers named, or else the local console that started last. It has no final slash, and may be empty.
std::string load_site_address(const Session& session);
// A profile that cannot be written stays as it is.
void note_console_address(const Session& session, const std::string& origin);

}  // namespace sanquan::inline support
