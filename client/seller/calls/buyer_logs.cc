#include "client/seller/calls/buyer_logs.h"

#include <utility>

namespace sanquan::seller {
namespace {

// An error counts as a recent change, so that nothing is deleted on a doubt.
bool has_changed_since(const std::filesystem::path& folder, std::filesystem::file_time_type time) {
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error);
         !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
        if (entry->last_write_time(error) > time || error) {
            return true;
        }
    }
    return static_cast<bool>(error);
}

}  // namespace

bool BuyerLog::is_durable_within(std::uint64_t window) {
    const std::uint64_t exposed = log_.appended() - durable_;
    if (2 * exposed >= window) {
        sync();
    }
    return exposed <= window;
}

void BuyerLog::after_sync(std::function<void(const Status&)> next) {
    waiting_.push_back(std::move(next));
    sync();
}

void BuyerLog::sync() {
    if (is_syncing_ || (durable_ == log_.appended() && waiting_.empty())) {
        return;
    }
    is_syncing_ = true;
    const auto outcome = std::make_shared<Status>();
    network_.offload(
        NetworkThread::Workers::kDisk, [outcome, job = log_.sync_job()] { *outcome = job(); },
        [this, self = shared_from_this(), outcome, covered = log_.appended(),
         waiting = std::exchange(waiting_, {})] {
            is_syncing_ = false;
            health_ = *outcome;
            durable_ = health_ ? covered : durable_;
            for (const auto& next : waiting) {
                next(health_);
            }
            if (!waiting_.empty()) {
                sync();
            }
        });
}

Result<std::shared_ptr<BuyerLog>> BuyerLogs::open(const std::string& buyer) {
    if (buyer.empty() || buyer.find_first_of("/.") != std::string::npos) {
        return fail(Code::kStoreUnavailable, "the buyer's id cannot name a folder");
    }
    const std::scoped_lock lock(mutex_);
    auto shared = open_[buyer].lock();
    if (!shared) {
        SANQUAN_TRY_ASSIGN(auto log, CallLog::open(folder_ / buyer));
        shared = std::make_shared<BuyerLog>(std::move(log), network_);
        open_[buyer] = shared;
    }
    return shared;
}

void BuyerLogs::remove_unused() {
    const std::scoped_lock lock(mutex_);
    std::erase_if(open_, [](const auto& entry) { return entry.second.expired(); });
    const auto oldest =
        std::filesystem::file_time_type::clock::now() - std::chrono::milliseconds(CallLog::kKeptMs);
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder_, error);
         !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
        if (!open_.contains(entry->path().filename().string()) &&
            !has_changed_since(entry->path(), oldest)) {
            std::error_code ignored;
            std::filesystem::remove_all(entry->path(), ignored);
        }
    }
}

}  // namespace sanquan::seller
