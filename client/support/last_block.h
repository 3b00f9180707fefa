// How a folder beside the ledger remembers the last block that it saw. One writer for each folder at a time.
//
// Either side may come back from an older backup. The file `last-block` tells which one did, and how far.
#pragma once

#include <filesystem>
#include <optional>

#include "client/lib/ledger_position.h"

namespace sanquan::inline support {

constexpr const char* kLastBlockFile = "last-block";

// Nothing for a new folder, or one of an earlier release.
std::optional<client::LedgerPosition> load_last_block(const std::filesystem::path& folder);

// kHistoryChanged if the ledger went back behind the folder's block, and kLedgerUnavailable while the nodes have not reached it.
Status check_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder);

// Checks as above, and only then remembers the newest block, durably. kIo.
Status advance_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder);

// Remembers the newest block without the check, once the loss has been dealt with.
Status reset_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder);

}  // namespace sanquan::inline support
