#include "client/backup/faults.h"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <set>

#include "client/seller/storage/kept_editions.h"
#include "client/support/running_digest.h"

namespace sanquan::backup {
namespace {

constexpr std::size_t kFingerprintPieceBytes = 1U << 16U;

// The files that are not empty, and the folders above them.
std::set<fs::path> places_with_data(const Contents& contents) {
    std::set<fs::path> places;
    for (const Entry& entry : contents.entries) {
        for (fs::path path = entry.path; entry.size > 0 && places.insert(path).second;) {
            path = path.parent_path();
        }
    }
    return places;
}

// Services delete files and empty their logs and inner folders in ordinary work.
bool must_keep_data(const Entry& entry, const Paths& sources) {
    const fs::path path = entry.path;
    if (std::ranges::count(sources, path) > 0) {
        return true;
    }
    if (S_ISDIR(entry.mode)) {
        return entry.version == kMountPoint || path.filename() == "keys";
    }
    constexpr std::array kWorkFiles{".lock", ".log", ".pid", ".tmp", ".part"};
    std::error_code ignored;
    return fs::is_regular_file(path, ignored) &&
           std::ranges::count(kWorkFiles, path.extension().string()) == 0 &&
           entry.path.find("/calls/") == std::string::npos;
}

}  // namespace

bool is_damaged_edition(const Entry& entry, const OpenFile& file) {
    const fs::path path = entry.path;
    const fs::path editions = path.parent_path().parent_path();
    if (editions.filename() != seller::kEditionsFolder) {
        return false;
    }
    const auto kept = seller::find_kept_edition(editions.parent_path(),
                                                path.parent_path().filename(), path.filename());
    // A folder does not say which suite its network has.
    return kept && std::ranges::none_of(
                       std::array{HashAlgorithm::kSha256, HashAlgorithm::kSm3},
                       [&](HashAlgorithm algorithm) {
                           RunningDigest hasher(algorithm, kept->salt);
                           std::string piece(kFingerprintPieceBytes, '\0');
                           for (std::uint64_t done = 0; !piece.empty(); done += piece.size()) {
                               piece.resize(file.read_at(done, piece).value_or(0));
                               hasher.add(piece);
                           }
                           return hasher.digest().hex() == path.filename().string();
                       });
}

void compare_with_previous(const Contents& previous, const Paths& sources, Contents& contents) {
    const auto before = places_with_data(previous);
    const auto now = places_with_data(contents);
    const auto last_good = [&](const fs::path& path) -> std::string {
        const auto old = std::ranges::find(previous.faults, path, &Fault::path);
        if (old == previous.faults.end()) {
            return before.contains(path) ? previous.folder.filename().string() : "";
        }
        std::error_code ignored;
        return fs::exists(previous.folder.parent_path() / old->last_good, ignored) ? old->last_good
                                                                                   : "";
    };
    Paths explained = contents.left_out;
    for (Fault& fault : contents.faults) {
        fault.last_good = last_good(fault.path);
        explained.push_back(fault.path);
    }
    const auto add = [&](const fs::path& path) {
        if (is_within(path, sources) && !is_within(path, explained) && !last_good(path).empty()) {
            std::error_code ignored;
            contents.faults.push_back({path,
                                       fs::exists(path, ignored) ? kEmptiedSource : kMissingSource,
                                       last_good(path)});
            explained.push_back(path);
        }
    };
    for (const Fault& fault : previous.faults) {
        if (!now.contains(fault.path)) {
            add(fault.path);
        }
    }
    for (const Entry& entry : previous.entries) {
        if (!now.contains(entry.path) && must_keep_data(entry, sources)) {
            add(entry.path);
        }
    }
}

}  // namespace sanquan::backup
