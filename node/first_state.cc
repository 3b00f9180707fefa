#include "node/first_state.h"

#include "contracts/genesis_state.h"
#include "ledger/store/state_import.h"

namespace sanquan::node {

StateOptions state_options(const Genesis& genesis, Height pruned_to) {
    StateOptions options;
    options.hash = genesis.chain.hash;
    options.reappends_per_entry = genesis.message.state_reappends_per_entry();
    options.history_from = pruned_to;
    return options;
}

Result<std::unique_ptr<StateStore>> make_genesis_state(const std::string& directory,
                                                       const Genesis& genesis,
                                                       const StateOptions& options) {
    SANQUAN_TRY_ASSIGN(auto state, StateStore::open(posix_env(), directory, options));
    SANQUAN_TRY_ASSIGN(const auto writes, contracts::genesis_state(genesis));
    SANQUAN_TRY_ASSIGN(const auto first, state->extend(state->head(), Height{0}, writes));
    SANQUAN_TRY(state->commit(first));
    return state;
}

Result<std::unique_ptr<StateStore>> copy_state_at(const std::string& directory,
                                                  const StateStore& stored, Height height,
                                                  const StateOptions& options) {
    constexpr std::size_t kCopiedChunkBytes = 4U << 20U;
    Env& env = posix_env();
    SANQUAN_TRY_ASSIGN(const StateOutline outline, stored.outline_at(height, UINT64_MAX));
    SANQUAN_TRY_ASSIGN(const auto import, StateImport::open(env, directory, options.hash, outline));
    while (const auto next = import->next()) {
        SANQUAN_TRY_ASSIGN(const StateChunk chunk, stored.chunk(outline, *next, kCopiedChunkBytes));
        SANQUAN_TRY(import->add(chunk));
    }
    SANQUAN_TRY(import->finish());
    return StateStore::open(env, directory, options);
}

}  // namespace sanquan::node
