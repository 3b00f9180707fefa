#include "client/cli/health/alarm_watch.h"

#include "client/cli/queries/node_status.h"

namespace sanquan::cli {
namespace {

constexpr auto kPause = std::chrono::seconds(5);
constexpr auto kAnswerLimit = std::chrono::milliseconds(3'000);

}  // namespace

AlarmWatch::AlarmWatch(std::vector<client::NodeAddress> nodes, Tell tell)
    : nodes_(std::move(nodes)), tell_(std::move(tell)) {
    if (nodes_.empty()) {
        return;
    }
    ask();
    thread_ = std::thread([this] {
        std::unique_lock lock(mutex_);
        while (!ended_.wait_for(lock, kPause, [this] { return is_over_; })) {
            lock.unlock();
            ask();
            lock.lock();
        }
    });
}

AlarmWatch::~AlarmWatch() {
    {
        const std::lock_guard lock(mutex_);
        is_over_ = true;
    }
    ended_.notify_all();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void AlarmWatch::ask() {
    for (const NodeState& state : ask_nodes(nodes_, kAnswerLimit)) {
        const std::string& alarm = state.diverged ? state.divergence : state.halted;
        std::string& told = told_[state.address.name];
        if (!alarm.empty() && alarm != told) {
            told = alarm;
            tell_(state.address.name, alarm);
        }
    }
}

}  // namespace sanquan::cli
