#include "node/index/office_tasks.h"

#include <algorithm>

#include "ledger/state/read_meter.h"
#include "node/reports/subjects/kept_tasks.h"

namespace sanquan::node {
namespace {

// BOUND: offices whose tasks stay in memory.
constexpr std::size_t kOfficeInboxesMax = 64;
// BOUND: with more writes than these in the log, it is cheaper to work out every subject again.
constexpr std::size_t kWritesPerKeptSubject = 64;

}  // namespace

struct OfficeTasks::Inbox {
    std::mutex mutex;  // guards what follows
    Height level;
    reports::subjects::KeptTasks tasks;
};

OfficeTasks::Lease::Lease(const LedgerService& ledger, std::shared_ptr<Inbox> inbox)
    : ledger_(ledger), inbox_(std::move(inbox)), lock_(inbox_->mutex) {}

reports::subjects::KeptTasks& OfficeTasks::Lease::follow(Height height) {
    const UncountedReads bounded_below;
    Inbox& inbox = *inbox_;
    const std::size_t writes_max = inbox.tasks.size() * kWritesPerKeptSubject;
    std::size_t read = 0;
    const auto note = [&](Height reached, const StateWrites& writes) {
        for (const auto& write : writes) {
            inbox.tasks.note_write(write.first);
        }
        read += writes.size() + 1;
        inbox.level = std::min(reached, height);
        return Result<bool>(reached < height && read < writes_max);
    };
    // The log lacks the changes after pruning or a snapshot.
    const bool has_failed =
        inbox.level < height && writes_max > 0 && !ledger_.walk_changes(inbox.level.next(), note);
    if (has_failed || inbox.level != height) {
        inbox.tasks.clear();
        inbox.level = height;
    }
    return inbox.tasks;
}

OfficeTasks::Lease OfficeTasks::lease(const std::string& office) {
    std::unique_lock lock(mutex_);
    const auto known =
        std::ranges::find_if(inboxes_, [&](const auto& one) { return one.first == office; });
    if (known == inboxes_.end()) {
        inboxes_.emplace_front(office, std::make_shared<Inbox>());
    } else {
        inboxes_.splice(inboxes_.begin(), inboxes_, known);
    }
    if (inboxes_.size() > kOfficeInboxesMax) {
        inboxes_.pop_back();
    }
    std::shared_ptr<Inbox> inbox = inboxes_.front().second;
    lock.unlock();
    return {ledger_, std::move(inbox)};
}

}  // namespace sanquan::node
