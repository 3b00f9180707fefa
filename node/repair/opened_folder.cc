#include "node/repair/opened_folder.h"

#include <utility>

#include "ledger/store/file_check.h"
#include "node/base/shadow_directory.h"
#include "node/first_state.h"
#include "node/scrub/staged_repair.h"
#include "node/snapshot_guard.h"

namespace sanquan::node {
namespace {

Result<std::unique_ptr<BlockStore>> open_source_blocks(const std::string& store,
                                                       const Chain& chain) {
    SANQUAN_TRY_ASSIGN(auto kv, open_salvaging_leveldb(store));
    SANQUAN_TRY(restore_version_record(*kv, chain.hash));
    return BlockStore::open(std::move(kv), chain.hash);
}

}  // namespace

Status with_opened_folder(const Genesis& genesis, const std::filesystem::path& folder,
                          const std::filesystem::path& scratch,
                          const std::function<Status(const OpenedFolder&)>& work) {
    // A read that meets damage in the state would end the process.
    SANQUAN_TRY(check_stored_files(folder, kStateFolder));
    SANQUAN_TRY_ASSIGN(const auto of_state,
                       ShadowDirectory::make(folder / "state", scratch / "state"));
    SANQUAN_TRY_ASSIGN(const auto of_blocks,
                       ShadowDirectory::make(folder / "blocks", scratch / "blocks"));
    if (!check_stored_files(folder, kTombstonesFolder)) {
        SANQUAN_TRY(
            remove_repair_folder(of_state->file("tombstones")));  // the opening makes them again
    }
    const auto blocks = open_source_blocks(scratch / "blocks", genesis.chain).value_or(nullptr);
    SANQUAN_TRY_ASSIGN(
        const auto state,
        StateStore::open(of_state->env(), scratch / "state",
                         state_options(genesis, blocks ? blocks->pruned_to() : Height{})));
    if (state->head()->live_keys() == 0) {
        return fail(Code::kCorrupt, folder.string() + " has no state");
    }
    return guard_against_snapshot([&]() -> Status {
        SANQUAN_TRY(suspect_snapshot(*state));
        return work({blocks.get(), *state});
    });
}

}  // namespace sanquan::node
