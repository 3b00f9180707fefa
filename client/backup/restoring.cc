#include "client/backup/restoring.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "client/portal/restored_portal.h"
#include "client/support/progress.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"

namespace sanquan::backup {
namespace {

constexpr const char* kStage = ".restoring";
constexpr std::size_t kAgeIdentityBytesMax = 65'536;

bool holds_files(const fs::path& folder) {
    std::error_code error;
    for (fs::recursive_directory_iterator one(folder, error), end; !error && one != end;
         one.increment(error)) {
        if (one->path().filename() == kStage || one->path().filename() == "lost+found") {
            one.disable_recursion_pending();
        } else if (!fs::is_directory(one->symlink_status(error))) {
            return true;
        }
    }
    return error && error != std::errc::no_such_file_or_directory;
}

// A service's dynamic user does not exist while it is stopped. Its unit takes the folder over from root.
Status set_attributes(const fs::path& path, const Entry& entry) {
    const passwd* user = ::geteuid() == 0 ? ::getpwnam(entry.user.c_str()) : nullptr;
    const timespec time{static_cast<time_t>(entry.modified_s), 0};
    if (::chmod(path.c_str(), static_cast<mode_t>(entry.mode & 0777U)) != 0 ||
        ::utimensat(AT_FDCWD, path.c_str(), std::array{time, time}.data(), 0) != 0 ||
        (user != nullptr && ::lchown(path.c_str(), user->pw_uid, user->pw_gid) != 0)) {
        return fail(Code::kIo, path.string() + ": " + last_system_error());
    }
    return {};
}

// One root on its way back. A folder's stage lies inside it, because the folder may be a disk of its own.
class RootRestore {
  public:
    RootRestore(const Restore& restore, const Entry& root)
        : contents_(restore.contents),
          identity_(restore.identity.view()),
          root_(root),
          place_(restore.place_of(root.path)),
          stage_(S_ISDIR(root.mode) ? place_ / kStage : fs::path(place_.string() + kStage)) {}

    Status stage(Progress& progress, TimeMs now, Paths& damaged) const {
        // systemd refuses this folder if others may enter it.
        if (const fs::path hidden = "/var/lib/private"; is_within(place_, {hidden})) {
            SANQUAN_TRY(make_private_folder(hidden));
        }
        std::error_code error;
        fs::remove_all(stage_, error);
        fs::create_directories(stage_.parent_path(), error);
        SANQUAN_TRY(check_io(place_, error));
        for (const Entry& entry : contents_.entries) {
            if (is_within(entry.path, {root_.path})) {
                progress.update(std::to_string(&entry - contents_.entries.data()));
                SANQUAN_TRY(stage_entry(entry, now, damaged));
            }
        }
        return sync_disk_of(stage_.parent_path());
    }

    Status finish() const {
        std::error_code error;
        if (!S_ISDIR(root_.mode)) {
            return move(stage_, place_);
        }
        for (const Entry& entry : contents_.entries | std::views::reverse) {
            if (&entry == &root_ || !is_within(entry.path, {root_.path})) {
                continue;
            }
            fs::path path = staged(entry);
            if (path.parent_path() == stage_) {
                SANQUAN_TRY(move(path, place_ / path.filename()));
                path = place_ / path.filename();
            }
            SANQUAN_TRY(S_ISDIR(entry.mode) ? set_attributes(path, entry) : Status());
        }
        SANQUAN_TRY(move(stage_ / portal::kRestoreNote, place_ / portal::kRestoreNote));
        fs::remove(stage_, error);
        SANQUAN_TRY(set_attributes(place_, root_));
        return sync_disk_of(place_);
    }

  private:
    [[nodiscard]] fs::path staged(const Entry& entry) const {
        return stage_.string() + entry.path.substr(root_.path.size());
    }

    static Status move(const fs::path& from, const fs::path& to) {
        std::error_code error;
        if (!fs::exists(fs::symlink_status(from, error))) {
            return {};  // its copy was damaged
        }
        if (!holds_files(to)) {
            fs::remove_all(to, error);  // empty folders, as a package makes them
        }
        fs::rename(from, to, error);
        return check_io(to, error);
    }

    // kCorrupt if the copy is damaged.
    Status copy_back(const Entry& entry, const fs::path& path) const {
        const fs::path copy = contents_.copy_of(entry);
        if (!contents_.recipients.empty()) {
            return contents_.is_sound(entry) ? decrypt_file(identity_, copy, path)
                                             : fail(Code::kCorrupt, "");
        }
        const auto file = OpenFile::open(copy, O_RDONLY | O_NOFOLLOW);
        Entry found = entry;
        SANQUAN_TRY(file ? copy_and_hash(*file, path, found) : fail(Code::kCorrupt, ""));
        return found.content == entry.content ? Status() : fail(Code::kCorrupt, "");
    }

    Status stage_entry(const Entry& entry, TimeMs now, Paths& damaged) const {
        const fs::path path = staged(entry);
        std::error_code error;
        if (S_ISDIR(entry.mode)) {
            return ::mkdir(path.c_str(), 0700) == 0
                       ? Status()
                       : fail(Code::kIo, path.string() + ": " + last_system_error());
        }
        if (S_ISLNK(entry.mode)) {
            fs::create_symlink(entry.content, path, error);
            return check_io(path, error);
        }
        if (path.filename() == portal::kPortalLock) {
            SANQUAN_TRY(portal::note_restore(path.parent_path(), {contents_.began, now}));
        }
        const Status copied = copy_back(entry, path);
        if (!copied && copied.error().code == Code::kCorrupt) {
            damaged.emplace_back(entry.path);
            fs::remove(path, error);
            return check_io(path, error);
        }
        SANQUAN_TRY(copied);
        return set_attributes(path, entry);
    }

    const Contents& contents_;
    ByteView identity_;
    const Entry& root_;
    fs::path place_;
    fs::path stage_;
};

}  // namespace

fs::path Restore::place_of(const fs::path& path) const {
    return path == shared ? to : to / path.lexically_relative(shared);
}

Result<Restore> plan_restore(const Language& language, const fs::path& from, const fs::path& only,
                             const fs::path& to) {
    std::error_code error;
    const Paths backups =
        fs::exists(from / kContentsFile, error) ? Paths{from} : load_backups(from);
    SANQUAN_TRY(check_io(from, error));
    if (backups.empty()) {
        return fail(Code::kBadRequest,
                    language.say("{0} holds no finished backup of `sanquan backup` that you may "
                                 "read. For a node's backup, use `sanquan-node restore`",
                                 "{0} 中没有可读取的 `sanquan backup` 完整备份。节点的备份请用 "
                                 "`sanquan-node restore` 恢复",
                                 from.string()));
    }
    Restore restore;
    SANQUAN_TRY_ASSIGN(restore.contents, load_contents(backups.back()));
    Contents& contents = restore.contents;
    if (!only.empty()) {
        std::string known;
        for (const fs::path& root : contents.roots) {
            known.append(" ").append(root.string());
        }
        contents.roots = {real_path(only)};
        const auto is_other = [&](const fs::path& path) {
            return !is_within(path, contents.roots);
        };
        std::erase_if(contents.entries, [&](const Entry& entry) { return is_other(entry.path); });
        std::erase_if(contents.left_out, is_other);
        std::erase_if(contents.faults, [&](const Fault& fault) { return is_other(fault.path); });
        if (contents.entries.empty() || contents.entries.front().path != contents.roots.front() ||
            S_ISLNK(contents.entries.front().mode)) {
            return fail(Code::kBadRequest,
                        language.say("the backup has no folder or file {0}; choose one within:{1}",
                                     "备份中没有目录或文件 {0}；请在以下范围内选择：{1}",
                                     only.string(), known));
        }
    }
    // A bad file would stand in the way of its good copy, because a restore replaces nothing.
    std::erase_if(contents.entries, [&](const Entry& entry) {
        const auto fault = std::ranges::find(contents.faults, fs::path(entry.path), &Fault::path);
        return S_ISREG(entry.mode) && fault != contents.faults.end() && !fault->last_good.empty();
    });
    restore.shared = contents.roots.front();
    for (const fs::path& root : contents.roots) {
        while (restore.shared.has_relative_path() && !is_within(root, {restore.shared})) {
            restore.shared = restore.shared.parent_path();
        }
    }
    restore.to = to.empty() ? restore.shared : real_path(to);
    return restore;
}

Status unlock_backup(const Language& language, const fs::path& identity_file, Restore& restore) {
    const Contents& contents = restore.contents;
    if (contents.recipients.empty()) {
        return {};
    }
    std::string keys;
    for (const std::string& key : contents.recipients) {
        keys.append(" ").append(visible(key));
    }
    if (identity_file.empty()) {
        return fail(
            Code::kBadRequest,
            language.say(
                "the backup is encrypted; add --identity FILE, with the private key of one of:{0}",
                "备份已加密；请加上 --identity 文件，其中应为以下任一公钥对应的私钥：{0}", keys));
    }
    SANQUAN_TRY_ASSIGN(const Bytes identity, read_whole_file(identity_file, kAgeIdentityBytesMax));
    restore.identity = SecretBytes(identity);
    const auto sample = std::ranges::find_if(contents.entries, [&](const Entry& entry) {
        return S_ISREG(entry.mode) && contents.is_sound(entry);
    });
    const Status tried = sample == contents.entries.end()
                             ? Status()
                             : check_identity(identity, contents.copy_of(*sample));
    if (!tried) {
        return fail(Code::kBadRequest,
                    language.say(
                        "cannot decrypt the backup ({0}); it needs the package age, and the "
                        "private key of one of:{1}",
                        "无法解密备份（{0}）；须安装 age 软件包，并提供以下任一公钥对应的私钥：{1}",
                        tried.error().context, keys));
    }
    return {};
}

Paths find_damaged_copies(const Contents& contents) {
    Paths damaged;
    for (const Entry& entry : contents.entries) {
        if (S_ISREG(entry.mode) && !contents.is_sound(entry)) {
            damaged.emplace_back(entry.path);
        }
    }
    return damaged;
}

Result<Restored> restore_backup(const Session& session, const Restore& restore, TimeMs now) {
    Restored restored;
    std::vector<RootRestore> roots;
    for (const Entry& entry : restore.contents.entries) {
        if (std::ranges::count(restore.contents.roots, fs::path(entry.path)) == 0) {
            continue;
        }
        const fs::path place = restore.place_of(entry.path);
        if (S_ISDIR(entry.mode) && holds_files(place)) {
            return fail(
                Code::kBadRequest,
                session.say("{0} holds files, so nothing was restored. Stop its service and "
                            "rename it, choose the lost part with --only, or give --to",
                            "{0} 中已有文件，未作任何恢复。请停止其服务并将该目录改名，"
                            "或用 --only 选择丢失的部分，或用 --to 另选位置",
                            place.string()));
        }
        if (std::error_code ignored;
            S_ISDIR(entry.mode) || !fs::exists(fs::symlink_status(place, ignored))) {
            roots.emplace_back(restore, entry);
        } else if (S_ISREG(entry.mode)) {
            restored.kept.push_back(place);
        }
    }
    Progress progress(session, session.say("Restoring files", "正在恢复文件"));
    for (const RootRestore& root : roots) {
        SANQUAN_TRY(root.stage(progress, now, restored.damaged));
    }
    for (const RootRestore& root : roots) {
        SANQUAN_TRY(root.finish());
    }
    return restored;
}

}  // namespace sanquan::backup
