#include "client/backup/saving.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "client/backup/faults.h"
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

// Another job may save other folders to the same place.
Contents load_previous(const fs::path& folder, const Paths& roots) {
    const Paths earlier = load_backups(folder);
    for (const fs::path& backup : earlier | std::views::reverse) {
        Contents old = load_contents(backup).value_or(Contents());
        std::ranges::sort(old.entries, {}, &Entry::path);
        if (std::ranges::any_of(old.entries,
                                [&](const Entry& entry) { return is_within(entry.path, roots); })) {
            return old;
        }
    }
    return {};
}

class Copier {
  public:
    Copier(const Session& session, const BackupOptions& options, const Contents& previous,
           Saved& saved)
        : options_(options),
          saved_(saved),
          progress_(session, session.say("Copying", "正在复制")),
          previous_(previous) {}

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
            if (struct stat above{}; ::fstatat(file->descriptor(), "..", &above, 0) == 0 &&
                                     above.st_dev != facts.st_dev) {
                entry.version = kMountPoint;
            }
            return add_folder(entry, fmt::format("/proc/self/fd/{}", file->descriptor()));
        }
        entry.size = static_cast<std::uint64_t>(facts.st_size);
        entry.version = fmt::format("{}-{}-{}.{}", facts.st_ino, facts.st_size,
                                    facts.st_ctim.tv_sec, facts.st_ctim.tv_nsec);
        if (omits_passphrases() &&
            (path.stem() == "passphrase" || std::ranges::count(named_passphrases_, path) > 0)) {
            saved_.passphrases.push_back(path);
            return {};
        }
        note_settings(path);
        return add_file(std::move(entry), *file);
    }

    // A passphrase with an unusual name may have been copied before the settings that name it.
    Status remove_named_passphrases() {
        auto& entries = saved_.contents.entries;
        for (const fs::path& path : named_passphrases_) {
            const auto entry = std::ranges::find(entries, path.string(), &Entry::path);
            if (entry != entries.end() && S_ISREG(entry->mode)) {
                std::error_code error;
                fs::remove(saved_.contents.copy_of(*entry), error);
                SANQUAN_TRY(check_io(path, error));
                saved_.passphrases.push_back(path);
                --saved_.files;
                entries.erase(entry);
            }
        }
        return {};
    }

  private:
    [[nodiscard]] bool omits_passphrases() const {
        return options_.omits_plain_passphrases && options_.recipients.empty();
    }

    Status add_folder(const Entry& entry, const fs::path& handle) {
        std::vector<std::string> names;
        std::error_code error;
        for (fs::directory_iterator one(handle, error), end; !error && one != end;
             one.increment(error)) {
            names.push_back(one->path().filename());
        }
        if (error) {
            saved_.unreadable.emplace_back(entry.path);
            return {};
        }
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
            const Status copied = options_.recipients.empty() ? copy_and_hash(file, copy, entry)
                                                              : encrypt(file, copy, entry);
            // One bad sector must not cost the backup of everything else.
            if (!copied && copied.error().code == Code::kCorrupt) {
                saved_.unreadable.emplace_back(entry.path);
                fs::remove(copy, error);
                return {};
            }
            SANQUAN_TRY(copied);
            saved_.copied_bytes += entry.size;
            if (is_damaged_edition(entry, file)) {
                saved_.contents.faults.push_back({entry.path, kDamagedSource});
                entry.version.clear();  // so that the next backup checks it again
            }
        }
        ++saved_.files;
        saved_.bytes += entry.size;
        progress_.update(fmt::format("{} MB", saved_.bytes / 1'000'000));
        saved_.contents.entries.push_back(std::move(entry));
        return {};
    }

    // SECURITY: the checksum is that of the encrypted copy. One of the plain text would confirm a guess at it.
    Status encrypt(const OpenFile& file, const fs::path& copy, Entry& entry) const {
        if (const Status encrypted = encrypt_file(options_.recipients, file, copy); !encrypted) {
            SANQUAN_TRY(
                copy_and_hash(file, {}, entry));  // tells an unreadable source from a full disk
            SANQUAN_TRY(encrypted);
        }
        SANQUAN_TRY_ASSIGN(const auto written, OpenFile::open(copy, O_RDONLY));
        Entry whole = entry;
        std::error_code error;
        whole.size = fs::file_size(copy, error);
        SANQUAN_TRY(check_io(copy, error));
        SANQUAN_TRY(copy_and_hash(written, {}, whole));
        entry.content = whole.content;
        entry.encrypted_size = whole.size;
        return {};
    }

    // The earlier copy is read first. Otherwise its damage would pass into every later backup.
    bool share(Entry& entry, const fs::path& copy) const {
        const auto old = std::ranges::lower_bound(previous_.entries, entry.path, {}, &Entry::path);
        if (old == previous_.entries.end() || old->path != entry.path ||
            previous_.recipients != options_.recipients || old->version != entry.version ||
            old->size != entry.size || !previous_.is_sound(*old)) {
            return false;
        }
        entry.content = old->content;
        entry.encrypted_size = old->encrypted_size;
        std::error_code error;
        fs::create_hard_link(previous_.copy_of(*old), copy, error);
        return !error;
    }

    void note_settings(const fs::path& file) {
        if (omits_passphrases() && file.extension() == ".toml") {
            for (const char* key : {"passphrase_file", "keys.passphrase_file"}) {
                if (const std::string name = load_setting(file, key); !name.empty()) {
                    named_passphrases_.push_back(real_path(file.parent_path() / name));
                }
            }
        }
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
    const Contents& previous_;
    Paths named_passphrases_;
    std::map<uid_t, std::string> users_;
};

// A root that is a link, as systemd makes them, stands for both itself and its target.
Result<Paths> resolve_roots(const Language& language, const BackupOptions& options,
                            std::vector<Fault>& faults) {
    Paths all;
    for (const fs::path& given : options.roots) {
        std::error_code error;
        if (!fs::exists(given, error) && !error) {
            if (!is_within(real_path(given), options.without)) {
                faults.push_back({real_path(given), kMissingSource});
            }
            continue;
        }
        all.push_back(real_path(given));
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

Paths expected_sources(const BackupOptions& options, const Contents& previous) {
    Paths sources;
    if (options.has_services) {
        sources = previous.roots;
        for (const Fault& fault : previous.faults) {
            sources.push_back(fault.path);
        }
        std::erase_if(sources, [](const fs::path& path) {
            std::error_code ignored;
            return !path.filename().string().starts_with("sanquan") || fs::exists(path, ignored);
        });
    }
    for (const fs::path& root : options.roots) {
        sources.push_back(real_path(root));
    }
    return sources;
}

Status fill_backup(const Session& session, const BackupOptions& options, Saved& saved) {
    Contents& contents = saved.contents;
    SANQUAN_TRY(make_private_folder(contents.folder));
    const Contents previous = load_previous(options.to, contents.roots);
    Copier copier(session, options, previous, saved);
    for (const fs::path& root : contents.roots) {
        SANQUAN_TRY(copier.add(root, root));
    }
    SANQUAN_TRY(copier.remove_named_passphrases());
    if (saved.files == 0) {
        return fail(Code::kBadRequest,
                    session.say("found no file to back up; name a profile, or folders with --also",
                                "没有可备份的文件；请指定配置目录，或用 --also 指定目录"));
    }
    for (const Paths& more : {saved.outside, saved.unreadable, saved.passphrases}) {
        contents.left_out.insert(contents.left_out.end(), more.begin(), more.end());
    }
    compare_with_previous(previous, expected_sources(options, previous), contents);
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
    SANQUAN_TRY_ASSIGN(saved.contents.roots,
                       resolve_roots(session, options, saved.contents.faults));
    saved.contents.recipients = options.recipients;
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
    if (options.keep != 0 && saved.is_complete()) {
        SANQUAN_TRY(remove_old_backups(options, saved));
    }
    return saved;
}

}  // namespace sanquan::backup
