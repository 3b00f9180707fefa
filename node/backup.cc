#include "node/backup.h"

#include <cstdint>
#include <system_error>
#include <thread>

#include "ledger/store/file_check.h"
#include "ledger/store/state_trim.h"
#include "node/base/wall_clock.h"
#include "node/node.h"
#include "node/prune/last_backup.h"
#include "node/store_copy.h"
#include "node/verify_data.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

// Inside the target, which may be a mount point or the only folder that this user can write.
constexpr const char* kUnfinishedFolder = "unfinished-copy";
constexpr std::uint64_t kIdentityBytesMax = 1'024;

using FillDirectory = std::function<Result<Height>(const fs::path&)>;

Status check_copy_source(const NodeConfig& config, const fs::path& source, const char* remedy) {
    for (const char* part : {"identity", "blocks/CURRENT", "state"}) {
        SANQUAN_TRY_ASSIGN(const bool is_there, is_present(posix_env(), source / part));
        if (!is_there) {
            return fail(Code::kDirectoryMissing,
                        (source / part).string() + " is missing; " + remedy);
        }
    }
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    SANQUAN_TRY_ASSIGN(const auto identity, DataDirectory::read_identity(posix_env(), source));
    if (identity.chain != genesis.chain.id) {
        return fail(Code::kWrongChainDirectory,
                    source.string() + " belongs to chain " + identity.chain.short_hex() + ", and " +
                        config.name + " to " + genesis.chain.id.short_hex() + "; check --config");
    }
    return {};
}

Status check_copy_target(const fs::path& target, const char* remedy) {
    std::error_code error;
    for (fs::directory_iterator at(target, error); !error && at != fs::directory_iterator();
         at.increment(error)) {
        const fs::path name = at->path().filename();
        if (name != "lock" && name != "last-backup" && name != "lost+found" &&
            name != kUnfinishedFolder) {
            return fail(Code::kDirectoryExists, target.string() + " is not empty; " + remedy);
        }
    }
    return error ? fail(Code::kIo, target.string() + ": " + error.message()) : Status();
}

Status remove_unfinished_copy(const fs::path& target) {
    std::error_code error;
    fs::remove_all(target / kUnfinishedFolder, error);
    return error ? fail(Code::kIo, target.string() + ": " + error.message()) : Status();
}

// The error names the file as it is called in the source, which is where the damage lies.
Status check_copied_files(const fs::path& copy) {
    for (const std::string_view folder : {kStateFolder, kBlocksFolder}) {
        Status status = check_stored_files(copy, folder);
        if (!status && status.error().code == Code::kCorrupt) {
            status.error().context.erase(0, copy.native().size() + 1);
        }
        SANQUAN_TRY(status);
    }
    return {};
}

Result<Height> fill_and_install(const fs::path& target, const FillDirectory& fill,
                                const BackupOptions& options) {
    Env& env = posix_env();
    const fs::path copy = target / kUnfinishedFolder / "data";
    if (options.before_copy) {
        const fs::path scratch = target / kUnfinishedFolder / "before";
        SANQUAN_TRY(env.make_directory(scratch));
        SANQUAN_TRY(options.before_copy(scratch));
    }
    options.on_step("copying blocks and state to " + target.string());
    const Result<Height> filled = fill(copy);
    if (!filled) {
        return tl::unexpected(name_damaged_tables(copy, filled.error()));
    }
    const Height height = *filled;
    SANQUAN_TRY(check_copied_files(copy));
    if (options.verify) {
        options.on_step("verifying the copy up to block " + std::to_string(height.value));
        SANQUAN_TRY_ASSIGN(const DataReport report,
                           verify_data(copy, target / kUnfinishedFolder / "check"));
        for (const std::string& part : unproven_parts(report)) {
            options.on_step("warning: " + part);
        }
        if (report.began_at != Height{}) {
            options.on_step(
                "warning: this copy begins with a snapshot or is pruned, so it lacks the history "
                "up to block " +
                std::to_string(report.began_at.value) +
                "; unless that is recorded as lost, an archive needs a copy that has it");
        }
    }
    // ORDER: the identity comes last, because nothing takes a folder without one for a data directory or a backup.
    for (const char* part : {"votes", "state", "blocks", "identity"}) {
        SANQUAN_TRY_ASSIGN(const bool is_there, is_present(env, copy / part));
        if (is_there) {
            SANQUAN_TRY(env.rename_file(copy / part, target / part));
            SANQUAN_TRY(env.sync_directory(target));
        }
    }
    return height;
}

Result<Height> write_directory(const fs::path& target, const char* remedy,
                               const FillDirectory& fill, const BackupOptions& options) {
    SANQUAN_TRY(posix_env().make_directory(target));
    SANQUAN_TRY(check_copy_target(target, remedy));
    SANQUAN_TRY_ASSIGN(const auto lock, posix_env().lock_file(target / "lock"));
    SANQUAN_TRY(remove_unfinished_copy(target));
    auto height = fill_and_install(target, fill, options);
    const Status removed = remove_unfinished_copy(target);
    SANQUAN_TRY(height ? removed : Status());
    return height;
}

// A node that prunes holds the lock for moments only.
Result<std::unique_ptr<FileLock>> pause_pruning(const NodeConfig& config) {
    constexpr int kAttempts = 300;
    if (config.history.keep_hours == 0) {
        return nullptr;
    }
    for (int attempt = 1;; ++attempt) {
        auto lock = hold_segments(posix_env(), config.data_dir / "state");
        if (lock || lock.error().code != Code::kDirectoryLocked || attempt == kAttempts) {
            return lock;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
}

}  // namespace

Result<Height> make_backup(const NodeConfig& config, const fs::path& backup,
                           const BackupOptions& options) {
    SANQUAN_TRY(
        check_copy_source(config, config.data_dir, "check data_dir, and that the node has run"));
    const auto fill = [&](const fs::path& copy) -> Result<Height> {
        SANQUAN_TRY_ASSIGN(const auto paused, pause_pruning(config));
        SANQUAN_TRY_ASSIGN(const Height height, copy_stores(config.data_dir, copy));
        // ORDER: after the blocks, because the file says whether they need later rules.
        SANQUAN_TRY_ASSIGN(
            const Bytes identity,
            read_whole_file(posix_env(), config.data_dir / "identity", kIdentityBytesMax));
        SANQUAN_TRY(write_file_atomically(posix_env(), copy, "identity", identity));
        return height;
    };
    const TimeMs began = wall_clock();
    SANQUAN_TRY_ASSIGN(const Height height,
                       write_directory(backup, "give each backup a new folder", fill, options));
    if (const Status noted = note_backup(config.data_dir, began); !noted) {
        options.on_step("warning: `sanquan status` will not know of this backup: " +
                        to_string(noted.error()));
    }
    return height;
}

Result<Height> restore_backup(const NodeConfig& config, const fs::path& backup,
                              const BackupOptions& options) {
    SANQUAN_TRY(check_copy_source(config, backup,
                                  "name a folder that `sanquan-node backup` has completed"));
    const auto fill = [&](const fs::path& copy) -> Result<Height> {
        NodeConfig staged = config;
        staged.data_dir = copy;
        SANQUAN_TRY(initialise(staged, Beginning::kAfterLoss));
        return copy_stores(backup, copy);
    };
    return write_directory(
        config.data_dir,
        "it may hold the last copy of some blocks. Stop the node and run sanquan-node repair with "
        "the same options, or rename that folder, keep it, and run restore again",
        fill, options);
}

}  // namespace sanquan::node
