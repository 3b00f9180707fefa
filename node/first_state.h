// The state from which verify-data and repair execute blocks again. Both make it in an empty directory of their own.
#pragma once

#include <memory>
#include <string>

#include "ledger/model/genesis.h"
#include "ledger/store/state_store.h"

namespace sanquan::node {

// `pruned_to` is that of the block store beside the state.
StateOptions state_options(const Genesis& genesis, Height pruned_to = {});

Result<std::unique_ptr<StateStore>> make_genesis_state(const std::string& directory,
                                                       const Genesis& genesis,
                                                       const StateOptions& options);

// A snapshot of `stored` after block `height`.
Result<std::unique_ptr<StateStore>> copy_state_at(const std::string& directory,
                                                  const StateStore& stored, Height height,
                                                  const StateOptions& options);

}  // namespace sanquan::node
