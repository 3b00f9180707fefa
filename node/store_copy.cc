#include "node/store_copy.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/store/block_store.h"
#include "ledger/store/state_recovery.h"
#include "ledger/store/state_store.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kCopyBytes = 1U << 20U;
constexpr int kCopyRoundsMax = 100;
constexpr std::uint64_t kManifestNameBytesMax = 64;

// The stores only append to their files, so the copy is one that a crash could have left.
Status copy_unless_removed(Env& env, const fs::path& from, const fs::path& to) {
    const auto source = env.open_random(from);
    if (!source) {
        SANQUAN_TRY_ASSIGN(const bool is_there, is_present(env, from));
        return is_there ? Status(tl::unexpected(source.error())) : Status();
    }
    SANQUAN_TRY_ASSIGN(const auto target, env.open_append(to));
    for (std::uint64_t offset = 0;; offset += kCopyBytes) {
        SANQUAN_TRY_ASSIGN(const Bytes bytes, (*source)->read(offset, kCopyBytes));
        SANQUAN_TRY(target->append(bytes));
        if (bytes.size() < kCopyBytes) {
            return target->sync();
        }
    }
}

bool is_table_file(std::string_view name) { return name.ends_with(".ldb"); }

using CopyFile = Status (*)(Env&, const fs::path&, const fs::path&);

Status link_if_table(Env& env, const fs::path& from, const fs::path& to) {
    if (!is_table_file(from.native())) {
        return copy_unless_removed(env, from, to);
    }
    std::error_code error;
    fs::create_hard_link(from, to, error);
    return error && error != std::errc::no_such_file_or_directory
               ? fail(Code::kIo, to.string() + ": " + error.message())
               : Status();
}

Status copy_missing_files(Env& env, const fs::path& from, const fs::path& to,
                          bool (*is_wanted)(std::string_view),
                          CopyFile copy = copy_unless_removed) {
    SANQUAN_TRY(env.make_directory(to));
    SANQUAN_TRY_ASSIGN(const auto names, env.list(from));
    for (const std::string& name : names) {
        SANQUAN_TRY_ASSIGN(const bool is_copied, is_present(env, to / name));
        if (is_wanted(name) && !is_copied) {
            SANQUAN_TRY(copy(env, from / name, to / name));
        }
    }
    return env.sync_directory(to);
}

bool is_loss_note(std::string_view name) { return name.ends_with(".lost"); }
bool is_log_file(std::string_view name) { return name.ends_with(".log"); }
bool is_group_mark(std::string_view name) { return GroupMark::parse(name).has_value(); }
bool is_checkpoint_file(std::string_view name) { return name.ends_with(".ckpt"); }

// Not the witnesses: they may confirm more than the copy of their log holds.
bool is_database_file(std::string_view name) {
    return is_table_file(name) || is_log_file(name) || name.starts_with("MANIFEST-") ||
           name == "CURRENT" || name == "SALT";
}

// The name and size of the MANIFEST. While they stay the same, LevelDB removes no file that it needs.
Result<std::pair<Bytes, std::uint64_t>> load_manifest_stamp(Env& env, const fs::path& database) {
    SANQUAN_TRY_ASSIGN(const Bytes line,
                       read_whole_file(env, database / "CURRENT", kManifestNameBytesMax));
    return std::pair(line, env.file_size(database / line.substr(0, line.find('\n'))).value_or(0U));
}

// A finished table never changes, so each round copies only what is new.
Status keep_finished_tables(Env& env, const fs::path& from, const fs::path& to) {
    SANQUAN_TRY_ASSIGN(const auto names, env.list(to));
    for (const std::string& name : names) {
        SANQUAN_TRY_ASSIGN(const std::uint64_t copied, env.file_size(to / name));
        if (!is_table_file(name) || env.file_size(from / name) != copied) {
            SANQUAN_TRY(env.remove_file(to / name));
        }
    }
    return {};
}

Status copy_database(Env& env, const fs::path& from, const fs::path& to,
                     CopyFile copy = copy_unless_removed) {
    SANQUAN_TRY(env.make_directory(to));
    for (int round = 0; round < kCopyRoundsMax; ++round) {
        SANQUAN_TRY_ASSIGN(const auto before, load_manifest_stamp(env, from));
        SANQUAN_TRY(keep_finished_tables(env, from, to));
        SANQUAN_TRY(copy_missing_files(env, from, to, is_database_file, copy));
        SANQUAN_TRY_ASSIGN(const auto after, load_manifest_stamp(env, from));
        if (before == after) {
            // ORDER: after the tables, because one that was set aside looks sound without its note.
            return copy_missing_files(env, from, to, is_loss_note);
        }
    }
    return fail(Code::kIo,
                from.string() +
                    " changes faster than it can be copied; use a faster disk or a quieter hour");
}

}  // namespace

Status link_database(const fs::path& from, const fs::path& to) {
    return copy_database(posix_env(), from, to, link_if_table);
}

Result<Height> copy_stores(const fs::path& from, const fs::path& to) {
    Env& env = posix_env();
    const fs::path state = to / "state";
    // ORDER: a checkpoint must not be newer than the blocks, and the state log must not be older.
    SANQUAN_TRY(copy_missing_files(env, from / "state", state, is_checkpoint_file));
    SANQUAN_TRY(copy_database(env, from / "blocks", to / "blocks"));
    SANQUAN_TRY(copy_missing_files(env, from / "state", state, is_log_file));
    // The node may have lost power in the middle of a group. The cut below removes the marks again.
    SANQUAN_TRY(copy_missing_files(env, from / "state", state, is_group_mark));

    SANQUAN_TRY_ASSIGN(auto kv, open_salvaging_leveldb(to / "blocks"));
    SANQUAN_TRY_ASSIGN(const auto blocks, BlockStore::open_recorded(std::move(kv)));
    const Height last = blocks->height().value_or(Height{});
    SANQUAN_TRY_ASSIGN(const auto state_log,
                       StateLog::open(env, state, StateOptions().segment_bytes));
    SANQUAN_TRY(cut_after(env, state, *state_log, last));
    return last;
}

}  // namespace sanquan::node
