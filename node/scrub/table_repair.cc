#include "node/scrub/table_repair.h"

#include <utility>

#include "ledger/store/tombstone_store.h"
#include "node/scrub/lost_records.h"
#include "node/scrub/stoppable_env.h"
#include "node/store_copy.h"

namespace sanquan::node {
namespace {

// Receives every tombstone of the state log, and keeps those that the copy lacks.
class MissingTombstones final : public KvStore {
  public:
    MissingTombstones(const KvStore& copy, const LostSpans& lost) : copy_(copy), lost_(lost) {}

    [[nodiscard]] Result<std::optional<Bytes>> get(ByteView key) const override {
        return copy_.get(key);
    }
    [[nodiscard]] Result<std::vector<std::pair<Bytes, Bytes>>> scan(
        const KvRange& range) const override {
        return copy_.scan(range);
    }
    Status write(const KvBatch& batch, bool /*sync*/) override {
        for (const KvBatch::Item& item : batch.items()) {
            if (lost_.touch(item.key) && copy_.get(item.key) != std::optional(item.value)) {
                changes.push_back({item, Height{}});
            }
        }
        return {};
    }

    std::vector<RecordChange> changes;

  private:
    const KvStore& copy_;
    const LostSpans& lost_;
};

Result<std::vector<RecordChange>> restore_tombstones(const RepairParts& parts, const KvStore& copy,
                                                     const LostSpans& lost) {
    const auto missing = std::make_shared<MissingTombstones>(copy, lost);
    TombstoneStore tombstones(missing);
    StoppableEnv env(parts.goes_on);
    SANQUAN_TRY(
        add_all_tombstones(env, parts.directory + "/" + std::string(kStateFolder), tombstones));
    return std::move(missing->changes);
}

}  // namespace

Status stage_table_repair(const RepairParts& parts, const std::vector<StoredFile>& tables) {
    const std::string& folder = tables.front().folder;
    const Height first = parts.blocks.first_height().value_or(Height{});
    const Height last = parts.blocks.height().value_or(Height{});
    SANQUAN_TRY_ASSIGN(const std::string workspace, make_repair_workspace(parts.directory));
    const std::string database = workspace + "/" + folder;
    SANQUAN_TRY(link_database(parts.directory + "/" + folder, database));
    StoreRepair repair;
    LostSpans lost;
    SANQUAN_TRY_ASSIGN(const auto notes, load_loss_notes(database));
    for (const auto& [table, note] : notes) {
        lost.add_note(note);
        repair.tables[loss_note_of(table)] = note;
    }
    SANQUAN_TRY_ASSIGN(const auto in_use, list_tables(database));
    for (const StoredFile& table : tables) {
        if (notes.contains(table.name) && !in_use.contains(table.name)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(SalvagedTable salvaged, salvage_table(workspace + "/" + table.path(),
                                                                 table.bytes, parts.goes_on));
        SANQUAN_TRY(write_file_atomically(posix_env(), database, table.name, salvaged.file));
        repair.tables[table.name] = std::move(salvaged.file);
        lost.spans.insert(lost.spans.end(), salvaged.lost.begin(), salvaged.lost.end());
    }
    SANQUAN_TRY_ASSIGN(auto copy, open_leveldb(database));
    if (folder == kBlocksFolder) {
        SANQUAN_TRY_ASSIGN(repair.changes,
                           restore_block_records(parts, std::move(copy), lost, first, last));
    } else {
        SANQUAN_TRY_ASSIGN(repair.changes, restore_tombstones(parts, *copy, lost));
    }
    return stage_repair(parts.directory, folder, repair);
}

}  // namespace sanquan::node
