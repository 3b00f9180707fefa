// `sanquan inspect ASSET`: an office asks for the file, fetches it, and checks the seller's word. The main thread.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct InspectAssetFlags {
    std::string as;
    std::uint32_t edition = 0;
    std::filesystem::path keep;  // empty: the fetched file is deleted
    bool is_unsigned = false;
};

// Adds --as, --edition, --keep and --no-sign.
void add_inspect_asset_flags(Subcommand& command, InspectAssetFlags& flags);

// `asset` may be a listing's id. The exit code is kRefused if the seller declines, or its counts are wrong.
Status inspect_asset(Context& context, const std::string& asset, const InspectAssetFlags& flags);

}  // namespace sanquan::cli
