#include "client/backup/saving.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>

#include <algorithm>
#include <map>
#include <utility>

#include "client/portal/portal_settings.h"
#include "client/portal/restored_portal.h"
#include "client/support/last_block.h"
#include "client/support/progress.h"

namespace sanquan::backup {
namespace {

// SECURITY: a validator that got an old vote log back could vote twice. Renamed and half-emptied directories count too.
bool is_ledger_folder(const std::vector<std::string>& names) {
    return std::ranges::count_if(names, [](const std::string& name) {
               return name == "identity" || name == "votes" || name == "blocks" || name == "state";
           }) > 1;
}

// What describes this machine's processes and disks would mislead on another.
bool is_transient(const std::string& name, bool is_service) {
    return name == "node.pid" || name.starts_with("node.log") || name == "votes.log" ||
           name == portal::kRestoreNote ||
           (is_service && (name == "fingerprints" || name == "stock.json"));
}

class Copier {
  public:
    Copier(const Session& session, const BackupOptions& options, Saved& saved)
        : options_(options), saved_(saved), progress_(session, session.say("Copying", "正在复制")) {
        if (const Paths earlier = load_backups(options.to); !earlier.empty()) {
            previous_ = load_contents(earlier.back()).value_or(Contents());
            std::ranges::sort(previous_.entries, {}, &Entry::path);
        }
    }

    // SECURITY: root copies folders that services can write. `handle` names the same file through its open folder,
    // and no link is followed, so a service cannot have another's file copied into its own backup.
    Status add(const fs::path& path, const fs::path& handle) {
        if (is_within(path, options_.without)) {
            saved_.contents.left_out.push_back(path);
            return {};
        }
        std::error_code error;
        const fs::file_status kind = fs::symlink_status(handle, error);
        if (fs::is_other(kind) || path == options_.to) {
            return {};
        }
        if (fs::is_symlink(kind)) {
            saved_.contents.entries.push_back(
                {path, S_IFLNK, "", 0, 0, fs::read_symlink(handle, error)});
            note_place(path);
            return check_io(path, error);
        }
        const auto file = OpenFile::open(handle, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
        struct stat facts{};
        if (!file || ::fstat(file->descriptor(), &facts) != 0) {
            if (file || file.error().code != Code::kNotFound) {
                saved_.unreadable.push_back(path);
            }
            return {};
        }
        Entry entry{path, facts.st_mode, user_name(facts.st_uid),
                    static_cast<std::uint64_t>(facts.st_mtim.tv_sec)};
        if (S_ISDIR(facts.st_mode)) {
            return add_folder(entry, fmt::format("/proc/self/fd/{}", file->descriptor()));
        }
        entry.size = static_cast<std::uint64_t>(facts.st_size);
        entry.version = fmt::format("{}-{}-{}.{}", facts.st_ino, facts.st_size,
                                    facts.st_ctim.tv_sec, facts.st_ctim.tv_nsec);
        note_settings(path);
        return add_file(std::move(entry), *file);
    }

  private:
    Status add_folder(const Entry& entry, const fs::path& handle) {
        std::vector<std::string> names;
        std::error_code error;
        for (fs::directory_iterator one(handle, error), end; !error && one != end;
             one.increment(error)) {
            names.push_back(one->path().filename());
        }
        SANQUAN_TRY(check_io(entry.path, error));
        if (is_ledger_folder(names)) {
            saved_.ledgers.emplace_back(entry.path);
            return {};
        }
        if (std::ranges::count(names, kContentsFile) != 0) {
            return {};
        }
        saved_.contents.entries.push_back(entry);
        // ORDER: the last block comes first, so that it never claims more than the copies hold.
        std::ranges::sort(names, {}, [](const std::string& name) {
            return name == kLastBlockFile ? std::string_view() : std::string_view(name);
        });
        const bool is_service = std::ranges::count(names, "serve.lock") != 0;
        for (const std::string& name : names) {
            if (!is_transient(name, is_service)) {
                SANQUAN_TRY(add(fs::path(entry.path) / name, handle / name));
            }
        }
        return {};
    }

    Status add_file(Entry entry, const OpenFile& file) {
        const fs::path copy = saved_.contents.copy_of(entry);
        std::error_code error;
        fs::create_directories(copy.parent_path(), error);
        SANQUAN_TRY(check_io(copy, error));
        if (!share(entry, copy)) {
            const Status copied = copy_and_hash(file, copy, entry);
            // One bad sector must not cost the backup of everything else.
            if (!copied && copied.error().code == Code::kCorrupt) {
                saved_.unreadable.emplace_back(entry.path);
                fs::remove(copy, error);
                return {};
            }
            SANQUAN_TRY(copied);
            saved_.copied_bytes += entry.size;
        }
        ++saved_.files;
        saved_.bytes += entry.size;
        progress_.update(fmt::format("{} MB", saved_.bytes / 1'000'000));
        saved_.contents.entries.push_back(std::move(entry));
        return {};
    }

    // The earlier copy is read first. Otherwise its damage would pass into every later backup.
    bool share(Entry& entry, const fs::path& copy) const {
        const auto old = std::ranges::lower_bound(previous_.entries, entry.path, {}, &Entry::path);
        if (old == previous_.entries.end() || old->path != entry.path ||
            old->version != entry.version || old->size != entry.size || !previous_.is_sound(*old)) {
            return false;
        }
        entry.content = old->content;
        std::error_code error;
        fs::create_hard_link(previous_.copy_of(*old), copy, error);
        return !error;
    }

    void note_settings(const fs::path& file) {
        if (file.filename() == "client.toml") {
            for (const fs::path& place : load_profile_roots(file).value_or(Paths())) {
                note_place(place);
            }
        } else if (file.filename() == "portal.toml") {
            if (const auto settings = portal::load_portal_settings({}, file)) {
                note_place(settings->state);
            }
        }
    }

    void note_place(const fs::path& path) {
        const fs::path place = real_path(path);
        if (!is_within(place, saved_.contents.roots) && !is_within(place, options_.without) &&
            !is_within(place, saved_.outside)) {
            saved_.outside.push_back(place);
        }
    }

    const std::string& user_name(uid_t user) {
        const auto [known, is_new] = users_.try_emplace(user);
        if (const passwd* found = is_new ? ::getpwuid(user) : nullptr) {
            known->second = found->pw_name;
        }
        return known->second;
    }

    const BackupOptions& options_;
    Saved& saved_;
    Progress progress_;
    Contents previous_;
    std::map<uid_t, std::string> users_;
};

// A root that is a link, as systemd makes them, stands for both itself and its target.
Result<Paths> resolve_roots(const Language& language, const BackupOptions& options) {
    Paths all;
    for (const fs::path& given : options.roots) {
        std::error_code error;
        all.push_back(fs::canonical(given, error));
        SANQUAN_TRY(check_io(given, error));
        if (is_within(all.back(), {options.to})) {
            return fail(Code::kBadRequest,
                        language.say("--to holds {0}; give the backups a folder of their own",
                                     "--to 包含 {0}；请为备份单独指定目录", given.string()));
        }
        if (fs::is_symlink(given, error)) {
            all.push_back(real_path(fs::absolute(given, error).parent_path()) / given.filename());
        }
    }
    std::ranges::sort(all);
    Paths roots;
    for (const fs::path& root : all) {
        if (!is_within(root, roots)) {
            roots.push_back(root);
        }
    }
    return roots;
}

// A backup stays if it has a root that the new one lacks: it is another job's, or the last copy of a lost folder.
Status remove_old_backups(const BackupOptions& options, Saved& saved) {
    Paths older = load_backups(options.to);
    std::erase_if(older, [&](const fs::path& folder) {
        const auto old = load_contents(folder);
        return folder >= saved.contents.folder || !old ||
               !std::ranges::all_of(old->roots, [&](const fs::path& root) {
                   return is_within(root, saved.contents.roots);
               });
    });
    older.resize(older.size() - std::min<std::size_t>(older.size(), options.keep - 1));
    for (const fs::path& folder : older) {
        std::error_code error;
        fs::rename(folder, options.to / ".unfinished", error);  // so that no half looks whole
        SANQUAN_TRY(check_io(folder, error));
        fs::remove_all(options.to / ".unfinished", error);
        SANQUAN_TRY(check_io(folder, error));
    }
    saved.removed = std::move(older);
    return {};
}

Status fill_backup(const Session& session, const BackupOptions& options, Saved& saved) {
    Contents& contents = saved.contents;
    SANQUAN_TRY(make_private_folder(contents.folder));
    Copier copier(session, options, saved);
    for (const fs::path& root : contents.roots) {
        SANQUAN_TRY(copier.add(root, root));
    }
    if (saved.files == 0) {
        return fail(Code::kBadRequest,
                    session.say("found no file to back up; name a profile, or folders with --also",
                                "没有可备份的文件；请指定配置目录，或用 --also 指定目录"));
    }
    for (const Paths& more : {saved.outside, saved.unreadable}) {
        contents.left_out.insert(contents.left_out.end(), more.begin(), more.end());
    }
    SANQUAN_TRY(save_contents(contents));
    return sync_disk_of(contents.folder);
}

}  // namespace

Result<Paths> load_service_roots(const fs::path& system) {
    Paths roots;
    for (const char* place : {"var/lib", "var/lib/private", "etc", "etc/default"}) {
        std::error_code error;
        for (fs::directory_iterator one(system / place, error), end; !error && one != end;
             one.increment(error)) {
            if (std::error_code ignored;
                one->path().filename().string().starts_with("sanquan") && one->exists(ignored)) {
                roots.push_back(one->path());
            }
        }
        if (error != std::errc::no_such_file_or_directory) {
            SANQUAN_TRY(check_io(system / place, error));
        }
    }
    return roots;
}

Result<Paths> load_profile_roots(const fs::path& profile) {
    SANQUAN_TRY_ASSIGN(const auto read, client::load_profile(profile));
    std::error_code ignored;
    Paths roots{fs::is_directory(profile, ignored) ? profile : real_path(profile).parent_path()};
    for (const fs::path& place :
         {read.keys_dir, (read.keys_dir / ".." / "evidence").lexically_normal(), read.genesis}) {
        if (fs::exists(place, ignored)) {
            roots.push_back(place);
        }
    }
    return roots;
}

Result<Saved> save_backup(const Session& session, BackupOptions options, TimeMs now) {
    options.to = real_path(options.to);
    std::ranges::transform(options.without, options.without.begin(), real_path);
    const fs::path unfinished = options.to / ".unfinished";
    Saved saved{{unfinished, now}};
    SANQUAN_TRY_ASSIGN(saved.contents.roots, resolve_roots(session, options));
    std::error_code error;
    fs::create_directories(options.to, error);
    SANQUAN_TRY(check_io(options.to, error));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_file(options.to / ".lock", /*wait=*/true));
    fs::remove_all(unfinished, error);
    if (const Status filled = fill_backup(session, options, saved); !filled) {
        fs::remove_all(unfinished, error);  // it may have filled the services' own disk
        SANQUAN_TRY(filled);
    }
    std::string name = rfc3339_text(now, Zone{0});
    name = name.substr(0, name.find_first_of("+Z")) + 'Z';
    std::erase(name, ':');  // scp and rsync would read it as a host
    saved.contents.folder = options.to / name;
    fs::rename(unfinished, saved.contents.folder, error);
    SANQUAN_TRY(check_io(saved.contents.folder, error));
    sync_folder_of(saved.contents.folder);
    if (options.keep != 0 && saved.unreadable.empty()) {
        SANQUAN_TRY(remove_old_backups(options, saved));
    }
    return saved;
}

}  // namespace sanquan::backup
