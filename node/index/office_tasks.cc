#include "node/index/office_tasks.h"

#include <algorithm>

#include "ledger/state/read_meter.h"
#include "node/reports/subjects/kept_tasks.h"

namespace sanquan::node {
namespace {

// BOUND: offices whose tasks stay in memory.
constexpr std::size_t kOfficeDesksMax = 64;
// BOUND: with more writes than these in the log, it is cheaper to work out every subject again.
constexpr std::size_t kWritesPerKeptSubject = 64;

}  // namespace

struct OfficeTasks::Desk {
    std::mutex mutex;  // guards what follows
    Height level;
    reports::subjects::KeptTasks tasks;
};

OfficeTasks::Lease::Lease(const LedgerService& ledger, std::shared_ptr<Desk> desk)
    : ledger_(ledger), desk_(std::move(desk)), lock_(desk_->mutex) {}

reports::subjects::KeptTasks& OfficeTasks::Lease::follow(Height height) {
    const UncountedReads bounded_below;
    Desk& desk = *desk_;
    const std::size_t writes_max = desk.tasks.size() * kWritesPerKeptSubject;
    std::size_t read = 0;
    const auto note = [&](Height reached, const StateWrites& writes) {
        for (const auto& write : writes) {
            desk.tasks.note_write(write.first);
        }
        read += writes.size() + 1;
        desk.level = std::min(reached, height);
        return Result<bool>(reached < height && read < writes_max);
    };
    // The log lacks the changes after pruning or a snapshot.
    const bool has_failed =
        desk.level < height && writes_max > 0 && !ledger_.walk_changes(desk.level.next(), note);
    if (has_failed || desk.level != height) {
        desk.tasks.clear();
        desk.level = height;
    }
    return desk.tasks;
}

OfficeTasks::Lease OfficeTasks::lease(const std::string& office) {
    std::unique_lock lock(mutex_);
    const auto known =
        std::ranges::find_if(desks_, [&](const auto& one) { return one.first == office; });
    if (known == desks_.end()) {
        desks_.emplace_front(office, std::make_shared<Desk>());
    } else {
        desks_.splice(desks_.begin(), desks_, known);
    }
    if (desks_.size() > kOfficeDesksMax) {
        desks_.pop_back();
    }
    std::shared_ptr<Desk> desk = desks_.front().second;
    lock.unlock();
    return {ledger_, std::move(desk)};
}

}  // namespace sanquan::node
