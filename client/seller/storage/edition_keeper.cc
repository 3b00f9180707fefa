#include "client/seller/storage/edition_keeper.h"

#include <sys/resource.h>
#include <unistd.h>

#include <chrono>
#include <cstdint>

#include "client/seller/storage/kept_editions.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kCopiedAtOnceBytesMax = 16U << 20U;
// A full disk stays full for a while, and each attempt is logged.
constexpr std::chrono::minutes kFailedCopyPause{10};
constexpr int kLowestPriority = 19;

}  // namespace

EditionKeeper::EditionKeeper(std::filesystem::path folder, HashAlgorithm algorithm,
                             FileLocator& locator, ServiceLog& log)
    : folder_(std::move(folder)),
      algorithm_(algorithm),
      locator_(locator),
      log_(log),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

bool EditionKeeper::claim(const Content& content) {
    const std::scoped_lock lock(mutex_);
    SteadyTime& until = busy_until_[content];
    if (std::chrono::steady_clock::now() < until) {
        return false;
    }
    until = SteadyTime::max();
    return true;
}

void EditionKeeper::keep(const std::string& asset, const std::string& fingerprint,
                         const OfferedFile& file) {
    if (file.original.empty()) {
        return;
    }
    if (file.source->facts().size > kCopiedAtOnceBytesMax) {
        keep_later(asset, fingerprint);
    } else if (claim({asset, fingerprint})) {
        copy({asset, fingerprint}, file, {});
    }
}

void EditionKeeper::keep_later(const std::string& asset, const std::string& fingerprint) {
    if (claim({asset, fingerprint})) {
        const std::scoped_lock lock(mutex_);
        waiting_.emplace_back(asset, fingerprint);
        work_added_.notify_one();
    }
}

void EditionKeeper::copy(const Content& content, const OfferedFile& file,
                         const std::stop_token& stop) {
    const auto& [asset, fingerprint] = content;
    const auto kept =
        keep_edition(folder_, algorithm_, {asset, file.original, file.salt, fingerprint},
                     [&stop](std::uint64_t) { return !stop.stop_requested(); });
    if (!kept && !stop.stop_requested()) {
        log_.warn(asset, {kept.error().code,
                          "cannot keep a copy of a sold file, so do not change the original: " +
                              kept.error().context});
    }
    const std::scoped_lock lock(mutex_);
    if (kept) {
        busy_until_.erase(content);
    } else {
        busy_until_[content] = std::chrono::steady_clock::now() + kFailedCopyPause;
    }
}

void EditionKeeper::run(const std::stop_token& stop) {
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), kLowestPriority);
    std::unique_lock lock(mutex_);
    while (work_added_.wait(lock, stop, [this] { return !waiting_.empty(); }) &&
           !stop.stop_requested()) {
        const Content content = std::move(waiting_.front());
        waiting_.pop_front();
        lock.unlock();
        const auto file = locator_.open(content.first, content.second);
        const bool has_original = file && !file->original.empty();
        if (has_original) {
            copy(content, *file, stop);
        }
        lock.lock();
        if (!has_original) {
            busy_until_.erase(content);
        }
    }
}

}  // namespace sanquan::seller
