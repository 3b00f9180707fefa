// The stores of a source folder, opened through stand-ins so that the folder does not change.
#pragma once

#include <filesystem>
#include <functional>

#include "ledger/model/genesis.h"
#include "ledger/store/block_store.h"
#include "ledger/store/state_store.h"

namespace sanquan::node {

struct OpenedFolder {
    const BlockStore* blocks;  // missing if the store no longer opens
    const StateStore& state;
};

// Runs `work` if the folder's state is intact, and returns its result. A forged state is kSnapshotInvalid. kCorrupt, kIo.
Status with_opened_folder(const Genesis& genesis, const std::filesystem::path& folder,
                          const std::filesystem::path& scratch,
                          const std::function<Status(const OpenedFolder&)>& work);

}  // namespace sanquan::node
