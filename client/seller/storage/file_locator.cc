#include "client/seller/storage/file_locator.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <ranges>
#include <set>
#include <tuple>

#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kHashedAtOnceBytesMax = 16U << 20U;
constexpr std::size_t kWantedFilesMax = 1'000;
constexpr std::chrono::seconds kListPollInterval{1};
// BOUND: a request opens only so many of its asset's files, besides the one that last had its fingerprint.
constexpr std::size_t kLatestFilesTried = 8;
// Anybody can ask for a fingerprint that no file has, and each look opens all files of the asset.
constexpr std::chrono::minutes kRecheckPause{10};

struct ListedFileOrder {
    bool operator()(const ServedFile* left, const ServedFile* right) const {
        const auto parts = [](const ServedFile* file) {
            return std::tie(file->asset, file->path.native(), file->store, file->object,
                            file->salt);
        };
        return parts(left) < parts(right);
    }
};

std::set<const ServedFile*, ListedFileOrder> entries_of(const ServedFiles& list) {
    std::set<const ServedFile*, ListedFileOrder> entries;
    for (const auto& entry : list.files) {
        entries.insert(&entry.second);
    }
    return entries;
}

// The asset's files that stand last in the list, where a new edition is added; the last one first.
std::vector<ServedFile> latest_files(const ServedFiles& list, const std::string& asset,
                                     std::size_t most) {
    std::vector<ServedFile> files;
    for (auto entry = std::make_reverse_iterator(list.files.upper_bound(asset));
         entry != list.files.rend() && entry->first == asset && files.size() < most; ++entry) {
        files.push_back(entry->second);
    }
    return files;
}

}  // namespace

FileLocator::FileLocator(std::filesystem::path folder, HashAlgorithm algorithm, ServiceLog& log)
    : folder_(std::move(folder)),
      algorithm_(algorithm),
      log_(log),
      hasher_([this](const std::stop_token& stop) { hash_files(stop); }) {}

std::shared_ptr<const ServedFiles> FileLocator::current_list() {
    const std::scoped_lock lock(mutex_);
    std::string version = local_version(folder_ / kFileListName);
    if (version == list_version_) {
        return list_;
    }
    list_version_ = std::move(version);
    if (auto loaded = load_served_files(folder_)) {
        take_list(*std::move(loaded));
    } else {
        // A slip of the editor must not end the running sales, so the last good list stays.
        log_.warn("", loaded.error());
    }
    return list_;
}

void FileLocator::take_list(ServedFiles list) {
    const auto before = entries_of(*list_);
    const auto now = entries_of(list);
    for (const auto& [asset, file] : std::views::reverse(list.files)) {
        if (!before.contains(&file)) {
            added_.push_back(file);
            ++unhashed_[asset];
        }
    }
    std::erase_if(found_, [&](const auto& entry) { return !now.contains(&entry.second); });
    next_recheck_.clear();
    list_ = std::make_shared<ServedFiles>(std::move(list));
    work_added_.notify_one();
}

Result<std::string> FileLocator::fingerprint_of(const ServedFile& file, Source& source) {
    if (source.facts().size <= kHashedAtOnceBytesMax) {
        return load_fingerprint(folder_, algorithm_, source, file.salt,
                                [](std::uint64_t) { return true; });
    }
    if (auto known = load_known_fingerprint(folder_, algorithm_, source.facts(), file.salt)) {
        return *std::move(known);
    }
    const std::scoped_lock lock(mutex_);
    if (wanted_.size() < kWantedFilesMax && std::ranges::find(wanted_, file) == wanted_.end()) {
        wanted_.push_back(file);
        work_added_.notify_one();
    }
    return fail(Code::kFileNotReady);
}

void FileLocator::note_content(const ServedFile& file, const std::string& fingerprint) {
    const std::scoped_lock lock(mutex_);
    found_[{file.asset, fingerprint}] = file;
}

// Only the seller can mend its store, so the log gets each new reason, whoever asked.
Result<std::unique_ptr<Source>> FileLocator::open_and_report(const ServedFiles& list,
                                                             const ServedFile& file) {
    auto source = open_source(list, file);
    if (!file.store.empty()) {
        const std::scoped_lock lock(mutex_);
        if (source) {
            store_faults_.erase({file.store, file.object});
        } else if (auto& told = store_faults_[{file.store, file.object}];
                   told != source.error().context) {
            told = source.error().context;
            log_.warn(file.asset, source.error());
        }
    }
    return source;
}

Result<OfferedFile> FileLocator::open_file(const ServedFiles& list, const ServedFile& file,
                                           const std::string& fingerprint, bool is_listed) {
    SANQUAN_TRY_ASSIGN(auto source, open_and_report(list, file));
    SANQUAN_TRY_ASSIGN(const std::string found, fingerprint_of(file, *source));
    if (!fingerprint.empty() && found != fingerprint) {
        return fail(Code::kFileChanged);
    }
    if (is_listed) {
        note_content(file, found);
    }
    return OfferedFile{std::move(source), file.salt, is_listed ? file.path : ""};
}

std::vector<ServedFile> FileLocator::likely_files(const ServedFiles& list, const Content& content) {
    auto files = latest_files(list, content.first, kLatestFilesTried);
    const std::scoped_lock lock(mutex_);
    if (const auto known = found_.find(content); known != found_.end()) {
        std::erase(files, known->second);
        files.insert(files.begin(), known->second);
    }
    return files;
}

// After a miss among many files. Returns whether one that was never hashed may still have the fingerprint.
bool FileLocator::look_through(const ServedFiles& list, const std::string& asset) {
    if (latest_files(list, asset, kLatestFilesTried + 1).size() <= kLatestFilesTried) {
        return false;
    }
    const SteadyTime now = std::chrono::steady_clock::now();
    const std::scoped_lock lock(mutex_);
    if (unhashed_.contains(asset)) {
        return true;
    }
    // An older file may have been restored since it was hashed.
    if (SteadyTime& next = next_recheck_[asset]; now >= next && rechecked_.empty()) {
        next = now + kRecheckPause;
        std::ranges::move(latest_files(list, asset, list.files.size()),
                          std::back_inserter(rechecked_));
        work_added_.notify_one();
    }
    return false;
}

Result<OfferedFile> FileLocator::open_unlisted(const ServedFile& file,
                                               const std::string& fingerprint, Unhashed unhashed) {
    if (unhashed == Unhashed::kAccept) {
        SANQUAN_TRY_ASSIGN(auto source, open_source(*current_list(), file));
        if (!is_known_to_differ(folder_, algorithm_, source->facts(), file.salt, fingerprint)) {
            return OfferedFile{std::move(source), file.salt};
        }
    }
    return open_file(*current_list(), file, fingerprint, /*is_listed=*/false);
}

Status FileLocator::reread(const OfferedFile& file, const std::string& fingerprint,
                           const std::function<bool(std::uint64_t)>& go_on) {
    const SourceFacts& facts = file.source->facts();
    auto found = hash_source(algorithm_, *file.source, file.salt, go_on);
    // A disk that cannot read an open file has lost it.
    if (!found && found.error().code == Code::kStoreUnavailable && !facts.is_remote) {
        found = std::string(2 * kDigestBytes, '0');
    }
    SANQUAN_TRY(found);
    remember_fingerprint(folder_, algorithm_, facts, file.salt, *found);
    return *found == fingerprint ? Status() : fail(Code::kFileChanged, "the file is damaged");
}

Status FileLocator::reread_if_quick(const OfferedFile& file, const std::string& fingerprint) {
    const SourceFacts& facts = file.source->facts();
    return facts.is_remote || facts.size > kHashedAtOnceBytesMax
               ? Status()
               : reread(file, fingerprint, [](std::uint64_t) { return true; });
}

bool FileLocator::was_read_within(const OfferedFile& file, std::chrono::milliseconds age) const {
    return was_hashed_within(folder_, algorithm_, file.source->facts(), file.salt, age);
}

Result<OfferedFile> FileLocator::open(const std::string& asset, const std::string& fingerprint,
                                      Unhashed unhashed) {
    const auto list = current_list();
    Error refusal{Code::kFileNotServed, "the asset is not in the seller's list of files"};
    if (const auto kept = find_kept_edition(folder_, asset, fingerprint)) {
        auto opened = open_unlisted(*kept, fingerprint, unhashed);
        if (opened) {
            return opened;
        }
        refusal = opened.error();
    }
    for (const ServedFile& file : likely_files(*list, {asset, fingerprint})) {
        auto opened = open_file(*list, file, fingerprint, /*is_listed=*/true);
        if (opened) {
            return opened;
        }
        // Among several files, the buyer hears of one that may still come.
        if (info(refusal.code).group != CodeGroup::kOperating) {
            refusal = opened.error();
        }
    }
    return look_through(*list, asset) ? fail(Code::kFileNotReady) : tl::unexpected(refusal);
}

ListedPlaces FileLocator::places_of(const std::string& asset) {
    ListedPlaces places;
    for (const ServedFile& file : latest_files(*current_list(), asset, kLatestFilesTried)) {
        (file.store.empty() ? places.is_local : places.is_remote) = true;
    }
    const std::scoped_lock lock(mutex_);
    places.is_being_hashed = unhashed_.contains(asset);
    return places;
}

void FileLocator::hash_files(const std::stop_token& stop) {
    const auto has_work = [this] {
        return !wanted_.empty() || !added_.empty() || !rechecked_.empty();
    };
    while (!stop.stop_requested()) {
        current_list();
        std::unique_lock lock(mutex_);
        if (!work_added_.wait_for(lock, stop, kListPollInterval, has_work)) {
            continue;
        }
        auto& unwanted = added_.empty() ? rechecked_ : added_;
        auto& queue = wanted_.empty() ? unwanted : wanted_;
        const ServedFile file = std::move(queue.front());
        queue.pop_front();
        const auto list = list_;
        lock.unlock();
        const auto source = open_source(*list, file);
        if (source) {
            (*source)->persist_while([&stop] { return !stop.stop_requested(); });
        }
        const auto go_on = [&stop](std::uint64_t) { return !stop.stop_requested(); };
        const auto hashed = source
                                ? load_fingerprint(folder_, algorithm_, **source, file.salt, go_on)
                                : tl::unexpected(source.error());
        // A wanted file may be a kept copy, which is found by its name.
        if (hashed && &queue != &wanted_) {
            note_content(file, *hashed);
        }
        if (!hashed && !stop.stop_requested() && &queue != &rechecked_) {
            log_.warn(file.asset, hashed.error());
        }
        lock.lock();
        if (&queue == &added_ && --unhashed_[file.asset] == 0) {
            unhashed_.erase(file.asset);
        }
    }
}

}  // namespace sanquan::seller
