#include "client/backup/contents.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <optional>
#include <set>

#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/running_digest.h"
#include "client/support/write_file.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::backup {
namespace {

constexpr std::uint64_t kCopiedPieceBytes = 1U << 20U;
constexpr std::size_t kSavedSettingsBytesMax = 1U << 20U;

boost::json::array paths_json(const Paths& paths) {
    boost::json::array list;
    for (const fs::path& path : paths) {
        list.emplace_back(path.string());
    }
    return list;
}

Paths member_paths(const boost::json::object& object, const char* name) {
    const auto texts = member_texts(object, name);
    return {texts.begin(), texts.end()};
}

// An earlier release must refuse encrypted copies, or it would restore them as they are.
const char* format_of(const Contents& contents) { return contents.recipients.empty() ? "1" : "2"; }

boost::json::object parse_line(const std::string& line) {
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true;  // names of files may be in GBK
    boost::json::error_code error;
    auto value = boost::json::parse(line, error, {}, options);
    return value.is_object() ? std::move(value.get_object()) : boost::json::object();
}

// SECURITY: no entry may lead out of its root, whether by dots or through a link.
bool is_tree(const Contents& contents) {
    std::set<fs::path> folders;
    for (const Entry& entry : contents.entries) {
        const fs::path path = entry.path;
        if (!path.is_absolute() || path != path.lexically_normal() ||
            (!folders.contains(path.parent_path()) &&
             std::ranges::count(contents.roots, path) == 0)) {
            return false;
        }
        if (S_ISDIR(entry.mode)) {
            folders.insert(path);
        }
    }
    return !contents.roots.empty();
}

}  // namespace

fs::path Contents::copy_of(const Entry& entry) const {
    return folder / "files" / fs::path(entry.path).relative_path();
}

bool Contents::is_sound(const Entry& entry) const {
    const auto file = OpenFile::open(copy_of(entry), O_RDONLY | O_NOFOLLOW);
    Entry found = entry;
    found.size = recipients.empty() ? entry.size : entry.encrypted_size;
    return file && copy_and_hash(*file, {}, found) && found.content == entry.content;
}

Status save_contents(const Contents& contents) {
    std::string text;
    const auto add = [&](const boost::json::object& line) {
        text += boost::json::serialize(line) + '\n';
    };
    boost::json::array faults;
    for (const Fault& fault : contents.faults) {
        faults.emplace_back(boost::json::object{
            {"path", fault.path.string()}, {"kind", fault.kind}, {"last_good", fault.last_good}});
    }
    add({{"format", format_of(contents)},
         {"recipients", boost::json::array(contents.recipients.begin(), contents.recipients.end())},
         {"faults", faults},
         {"began_ms", std::to_string(contents.began.value)},
         {"roots", paths_json(contents.roots)},
         {"left_out", paths_json(contents.left_out)}});
    for (const Entry& entry : contents.entries) {
        add({{"path", entry.path},
             {"mode", std::to_string(entry.mode)},
             {"user", entry.user},
             {"modified_s", std::to_string(entry.modified_s)},
             {"size", std::to_string(entry.size)},
             {"encrypted_size", std::to_string(entry.encrypted_size)},
             {"content", entry.content},
             {"version", entry.version}});
    }
    text += '"' + hash(HashAlgorithm::kSha256, {text}).hex() + "\"\n";
    return write_file(contents.folder / kContentsFile, text, /*owner_only=*/true);
}

Result<Contents> load_contents(const fs::path& folder) {
    std::ifstream file(folder / kContentsFile);
    std::string line;
    std::getline(file, line);
    const auto head = parse_line(line);
    Contents contents{folder, TimeMs{member_number(head, "began_ms")}, member_paths(head, "roots"),
                      member_paths(head, "left_out")};
    contents.recipients = member_texts(head, "recipients");
    if (const auto* faults = head.if_contains("faults"); faults != nullptr && faults->is_array()) {
        for (const auto& fault : faults->get_array()) {
            if (const auto* row = fault.if_object()) {
                contents.faults.push_back({member_text(*row, "path"), member_text(*row, "kind"),
                                           member_text(*row, "last_good")});
            }
        }
    }
    RunningDigest lines(HashAlgorithm::kSha256, line + '\n');
    while (std::getline(file, line) && line.starts_with('{')) {
        lines.add(line + '\n');
        const auto row = parse_line(line);
        contents.entries.push_back({member_text(row, "path"), member_number(row, "mode"),
                                    member_text(row, "user"), member_number(row, "modified_s"),
                                    member_number(row, "size"), member_text(row, "content"),
                                    member_text(row, "version"),
                                    member_number(row, "encrypted_size")});
    }
    if (line != '"' + lines.digest().hex() + '"' ||
        member_text(head, "format") != format_of(contents) || !is_tree(contents)) {
        return fail(Code::kCorrupt, (folder / kContentsFile).string() +
                                        " is damaged, or of a later release; name another backup, "
                                        "or take the copies from its folder `files`");
    }
    return contents;
}

Paths load_backups(const fs::path& folder) {
    Paths found;
    std::error_code error;
    for (fs::directory_iterator one(folder, error), end; !error && one != end;
         one.increment(error)) {
        // Only a finished backup is named after its time. One that the user has renamed is left alone.
        const std::string name = one->path().filename();
        if (std::error_code ignored; name.starts_with('2') && name.ends_with('Z') &&
                                     fs::exists(one->path() / kContentsFile, ignored)) {
            found.push_back(one->path());
        }
    }
    std::ranges::sort(found);
    return found;
}

bool is_within(const fs::path& path, const Paths& folders) {
    return std::ranges::any_of(folders, [&](const fs::path& folder) {
        return path == folder || path.native().starts_with((folder / "").native());
    });
}

fs::path real_path(const fs::path& path) {
    std::error_code error;
    const fs::path absolute = fs::absolute(path, error);
    fs::path real = fs::weakly_canonical(absolute, error);
    real = error ? absolute.lexically_normal() : real;
    return real.has_filename() ? real : real.parent_path();
}

std::string load_setting(const fs::path& file, const char* key) {
    const auto settings = read_toml(read_whole_file(file, kSavedSettingsBytesMax).value_or(""));
    return settings ? settings->at_path(key).value_or(std::string()) : std::string();
}

Status check_io(const fs::path& path, const std::error_code& error) {
    return error ? fail(Code::kIo, path.string() + ": " + error.message()) : Status();
}

Status copy_and_hash(const OpenFile& from, const fs::path& to, Entry& entry) {
    std::optional<OpenFile> copy;
    if (!to.empty()) {
        auto made = OpenFile::open(to, O_WRONLY | O_CREAT | O_EXCL);
        if (!made) {
            return fail(Code::kIo, to.string() + ": " + made.error().context);
        }
        copy.emplace(std::move(*made));
    }
    RunningDigest hasher(HashAlgorithm::kSha256);
    std::string piece;
    for (std::uint64_t done = 0; done < entry.size; done += piece.size()) {
        piece.resize(std::min(entry.size - done, kCopiedPieceBytes));
        const auto count = from.read_at(done, piece);
        if (!count) {
            return fail(Code::kCorrupt, entry.path + ": " + count.error().context);
        }
        entry.size = *count < piece.size() ? done + *count : entry.size;
        piece.resize(*count);
        hasher.add(piece);
        if (const Status written = copy ? copy->write_at(done, piece) : Status(); !written) {
            return fail(Code::kIo, to.string() + ": " + written.error().context);
        }
    }
    entry.content = hasher.digest().hex();
    return {};
}

Status sync_disk_of(const fs::path& folder) {
    const auto opened = OpenFile::open(folder, O_RDONLY);
    return opened && ::syncfs(opened->descriptor()) == 0
               ? Status()
               : fail(Code::kIo, folder.string() + ": " + last_system_error());
}

}  // namespace sanquan::backup
