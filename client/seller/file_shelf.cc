#include "client/seller/file_shelf.h"

#include <algorithm>

#include "client/seller/fingerprints.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kHashedAtOnceBytesMax = 16U << 20U;
constexpr std::size_t kWantedFilesMax = 1'000;
constexpr std::chrono::seconds kListPollInterval{1};

}  // namespace

FileShelf::FileShelf(std::filesystem::path folder, HashAlgorithm algorithm, ServiceLog& log)
    : folder_(std::move(folder)),
      algorithm_(algorithm),
      log_(log),
      hasher_([this](const std::stop_token& stop) { hash_files(stop); }) {}

std::shared_ptr<const ServedFiles> FileShelf::current_list() {
    const std::scoped_lock lock(mutex_);
    std::string version = local_version(folder_ / kFileListName);
    if (version == list_version_) {
        return list_;
    }
    list_version_ = std::move(version);
    auto loaded = load_served_files(folder_);
    if (!loaded) {
        // A slip of the editor must not end the running sales, so the last good list stays.
        log_.warn("", loaded.error());
        return list_;
    }
    for (const auto& [asset, file] : loaded->files) {
        if (!list_->contains(file)) {
            added_.push_back(file);
        }
    }
    list_ = std::make_shared<ServedFiles>(*std::move(loaded));
    work_added_.notify_one();
    return list_;
}

Result<std::string> FileShelf::fingerprint_of(const ServedFile& file, Source& source) {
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

Result<OfferedFile> FileShelf::open(const std::string& asset, const std::string& fingerprint) {
    const auto list = current_list();
    Error refusal{Code::kFileNotServed, "the asset is not in the seller's list of files"};
    const auto [first, last] = list->files.equal_range(asset);
    for (auto entry = first; entry != last; ++entry) {
        const ServedFile& file = entry->second;
        auto source = open_source(*list, file);
        const auto found = source ? fingerprint_of(file, **source) : tl::unexpected(source.error());
        if (found && (fingerprint.empty() || *found == fingerprint)) {
            return OfferedFile{*std::move(source), file.salt};
        }
        // Among several files, the buyer hears of one that may still come.
        if (info(refusal.code).group != CodeGroup::kOperating) {
            refusal = found ? Error{Code::kFileChanged, {}} : found.error();
        }
    }
    return tl::unexpected(std::move(refusal));
}

void FileShelf::hash_files(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
        current_list();
        std::unique_lock lock(mutex_);
        if (!work_added_.wait_for(lock, stop, kListPollInterval,
                                  [this] { return !wanted_.empty() || !added_.empty(); })) {
            continue;
        }
        auto& queue = wanted_.empty() ? added_ : wanted_;
        const ServedFile file = std::move(queue.front());
        queue.pop_front();
        const auto list = list_;
        lock.unlock();
        const auto source = open_source(*list, file);
        const auto go_on = [&stop](std::uint64_t) { return !stop.stop_requested(); };
        const auto hashed = source
                                ? load_fingerprint(folder_, algorithm_, **source, file.salt, go_on)
                                : tl::unexpected(source.error());
        if (!hashed && !stop.stop_requested()) {
            log_.warn(file.asset, hashed.error());
        }
    }
}

}  // namespace sanquan::seller
