#include "node/scrub/staged_repair.h"

#include <filesystem>
#include <utility>

#include "ledger/proof/big_endian.h"
#include "ledger/state/record_format.h"
#include "ledger/store/block_records.h"
#include "ledger/store/file_check.h"
#include "ledger/store/leveldb_losses.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

constexpr const char* kRepairReady = "READY";
constexpr std::uint64_t kSaltFileBytesMax = 64;
constexpr std::size_t kChangeFrontBytes = 1 + 8;

std::string repair_stage(const std::string& directory, std::string_view folder) {
    return directory + "/repair/" + std::string(folder.substr(folder.rfind('/') + 1));
}

void append_field(Bytes& out, ByteView field) {
    append_u32(out, static_cast<std::uint32_t>(field.size()));
    out.append(field);
}

Result<Bytes> take_field(ByteView& rest) {
    if (rest.size() < 4 || load_u32(rest) > rest.size() - 4) {
        return fail(Code::kCorrupt, "a staged repair is cut off");
    }
    Bytes field(rest.substr(4, load_u32(rest)));
    rest.remove_prefix(4 + field.size());
    return field;
}

// It tells a database from one that has taken its place.
Result<Bytes> read_salt_file(const std::string& database) {
    auto salt = read_whole_file(posix_env(), database + "/SALT", kSaltFileBytesMax);
    return !salt && salt.error().code == Code::kNotFound ? Bytes() : std::move(salt);
}

Result<Height> read_first_height(const KvStore& blocks) {
    SANQUAN_TRY_ASSIGN(const auto stored, blocks.get("H"));
    SANQUAN_TRY_ASSIGN(const StoredHeights heights, decode_heights(stored.value_or(Bytes())));
    return heights.first;
}

Status write_changes(const std::string& database, bool holds_blocks, ByteView rest) {
    SANQUAN_TRY_ASSIGN(const auto kv,
                       holds_blocks ? open_salvaging_leveldb(database) : open_leveldb(database));
    SANQUAN_TRY_ASSIGN(const Height first, holds_blocks ? read_first_height(*kv) : Height{});
    KvBatch batch;
    while (rest.size() > kChangeFrontBytes) {
        const bool is_put = rest.front() != 0;
        const Height height{load_u64(rest.substr(1))};
        rest.remove_prefix(kChangeFrontBytes);
        SANQUAN_TRY_ASSIGN(const Bytes key, take_field(rest));
        SANQUAN_TRY_ASSIGN(const Bytes value, take_field(rest));
        const bool is_kept = height.value == 0 || height >= first;
        if (is_put && is_kept) {
            batch.put(key, value);
        } else if (!is_kept) {
            batch.erase(key);
        }
    }
    return kv->write(batch, /*sync=*/true);
}

Status install_repair(const std::string& directory, std::string_view folder) {
    Env& env = posix_env();
    const std::string stage = repair_stage(directory, folder);
    const std::string database = directory + "/" + std::string(folder);
    SANQUAN_TRY_ASSIGN(const Bytes ready,
                       read_whole_file(env, stage + "/" + kRepairReady, kRecordBodyBytesMax));
    if (ready.empty()) {
        return remove_repair_folder(database);
    }
    const ScannedRecord record = scan_record(ready, 0, 0, kNoSalt);
    if (record.end != RecordEnd::kRecord) {
        return fail(Code::kCorrupt,
                    stage + " is damaged; keep the data directory, and run sanquan-node repair");
    }
    ByteView rest = record.body;
    SANQUAN_TRY_ASSIGN(const Bytes salt, take_field(rest));
    SANQUAN_TRY_ASSIGN(const Bytes present_salt, read_salt_file(database));
    SANQUAN_TRY_ASSIGN(const auto tables, list_stored_files(directory, folder));
    if (salt != present_salt || tables.empty()) {
        return {};
    }
    for (const StoredFile& table : tables) {
        SANQUAN_TRY_ASSIGN(const bool is_staged, is_present(env, stage + "/" + table.name));
        SANQUAN_TRY(is_staged
                        ? env.rename_file(stage + "/" + table.name, directory + "/" + table.path())
                        : Status());
    }
    SANQUAN_TRY(env.sync_directory(database));
    // ORDER: after the tables, because a compaction that meets a damaged one refuses all writes.
    SANQUAN_TRY(write_changes(database, folder == kBlocksFolder, rest));
    SANQUAN_TRY_ASSIGN(const auto made_good, load_loss_notes(stage));
    SANQUAN_TRY_ASSIGN(auto notes, load_loss_notes(database));
    for (const auto& [table, note] : made_good) {
        // A table that has lost more since needs another repair.
        SANQUAN_TRY(notes[table] == note ? forget_loss(database, table) : Status());
    }
    return {};
}

}  // namespace

Status remove_repair_folder(const std::string& path) {
    std::error_code error;
    std::filesystem::remove_all(path, error);
    return error ? fail(Code::kIo, path + ": " + error.message()) : Status();
}

Result<std::string> make_repair_workspace(const std::string& directory) {
    std::string path = repair_stage(directory, "work");
    SANQUAN_TRY(remove_repair_folder(path));
    SANQUAN_TRY(posix_env().make_directory(path));
    return path;
}

Status remove_repair_workspace(const std::string& directory) {
    return remove_repair_folder(repair_stage(directory, "work"));
}

Status stage_repair(const std::string& directory, std::string_view folder,
                    const StoreRepair& repair) {
    Env& env = posix_env();
    Bytes ready;
    if (!repair.tables.empty()) {
        ready.resize(kRecordHeaderBytes);
        SANQUAN_TRY_ASSIGN(const Bytes salt, read_salt_file(directory + "/" + std::string(folder)));
        append_field(ready, salt);
        for (const RecordChange& change : repair.changes) {
            ready.push_back(static_cast<char>(change.item.is_put));
            append_u64(ready, change.height.value);
            append_field(ready, change.item.key);
            append_field(ready, change.item.value);
        }
        if (ready.size() > kRecordBodyBytesMax) {
            return fail(Code::kTooLong, "too much is lost");
        }
        seal_record(ready, 0, draw_salt());
    }
    const std::string stage = repair_stage(directory, folder);
    SANQUAN_TRY(remove_repair_folder(stage));
    SANQUAN_TRY(env.make_directory(stage));
    SANQUAN_TRY(env.sync_directory(directory + "/repair"));
    SANQUAN_TRY(env.sync_directory(directory));
    for (const auto& [name, bytes] : repair.tables) {
        SANQUAN_TRY(write_file_atomically(env, stage, name, bytes));
    }
    return write_file_atomically(env, stage, kRepairReady, ready);
}

Status install_repairs(const std::string& directory) {
    Env& env = posix_env();
    for (const std::string_view folder : kStoreFolders) {
        const std::string stage = repair_stage(directory, folder);
        SANQUAN_TRY_ASSIGN(const bool is_ready, is_present(env, stage + "/" + kRepairReady));
        if (is_ready) {
            SANQUAN_TRY(install_repair(directory, folder));
            SANQUAN_TRY(env.remove_file(stage + "/" + kRepairReady));
            SANQUAN_TRY(env.sync_directory(stage));
            log(LogLevel::kInfo, "repair_installed", {{"store", folder}});
        }
    }
    return remove_repair_folder(directory + "/repair");
}

Status restore_version_record(KvStore& blocks, HashAlgorithm hash) {
    if (const auto stored = blocks.get("M"); stored || stored.error().code != Code::kCorrupt) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Height first, read_first_height(blocks));
    // A store that begins late may have been pruned, and it is safe to take it for that.
    KvBatch batch;
    batch.put("M", encode_meta(hash, /*is_pruned=*/first.value > 0));
    return blocks.write(batch, /*sync=*/true);
}

}  // namespace sanquan::node
