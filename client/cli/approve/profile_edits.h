// What joining writes into the user's client.toml.
#pragma once

#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Makes the folder of --profile a profile of the network that `source` describes, without any of its keys.
// Does nothing if it is one already; kBadProfile, kIo.
Status adopt_network(const Context& context, const std::filesystem::path& source);

// Lets `alias` stand for `id`, and says whether it now does. An alias that is taken stays, unless it stands for `replaced`.
// A profile that cannot be written is only worth a warning, because the id always works.
bool remember_alias(Context& context, const std::string& alias, const std::string& id,
                    const std::string& replaced = {});

}  // namespace sanquan::cli
