#include "client/support/http/connection_slots.h"

#include <sys/socket.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace sanquan::inline support {
namespace {

// Its own thread then wakes, fails and leaves.
void cut_slot(ConnectionSlots::Taken& slot) {
    if (slot.socket >= 0) {
        ::shutdown(std::exchange(slot.socket, -1), SHUT_RDWR);
    }
}

}  // namespace

std::optional<ConnectionSlots::Slot> ConnectionSlots::take(const std::string& visitor, int socket) {
    std::unique_lock lock(mutex_);
    // BOUND: a connection that was cut keeps its thread until that has noticed.
    const auto has_thread = [this] { return taken_.size() < 2 * count_; };
    if (!left_.wait_for(lock, std::chrono::seconds(1), has_thread) || !make_room()) {
        return std::nullopt;
    }
    return taken_.insert(taken_.end(), {visitor, socket});
}

bool ConnectionSlots::make_room() {
    const auto is_open = [](const Taken& slot) { return slot.socket >= 0; };
    if (std::cmp_less(std::ranges::count_if(taken_, is_open), count_)) {
        return true;
    }
    std::map<std::string_view, int> counts;
    for (const Taken& slot : taken_) {
        counts[slot.visitor] += is_open(slot) ? 1 : 0;
    }
    const auto stays = [&](const Taken& slot) {
        return !is_open(slot) || slot.activity == Activity::kWorking;
    };
    Taken& first = *std::ranges::min_element(taken_, {}, [&](const Taken& slot) {
        return std::tuple(stays(slot), -counts[slot.visitor], slot.activity, slot.since);
    });
    if (stays(first)) {
        return false;
    }
    cut_slot(first);
    return true;
}

void ConnectionSlots::note(Slot slot, Activity activity) {
    const std::scoped_lock lock(mutex_);
    slot->activity = activity;
    slot->since = std::chrono::steady_clock::now();
}

void ConnectionSlots::pass_to(Slot slot, const std::string& visitor) {
    const std::scoped_lock lock(mutex_);
    slot->visitor = visitor;
}

void ConnectionSlots::forget_socket(Slot slot) {
    const std::scoped_lock lock(mutex_);
    slot->socket = -1;
}

void ConnectionSlots::leave(Slot slot) {
    const std::scoped_lock lock(mutex_);
    taken_.erase(slot);
    left_.notify_all();
}

void ConnectionSlots::clear(std::chrono::seconds grace) {
    std::unique_lock lock(mutex_);
    for (Taken& slot : taken_) {
        if (slot.activity == Activity::kIdling) {
            cut_slot(slot);
        }
    }
    const auto is_empty = [this] { return taken_.empty(); };
    left_.wait_for(lock, grace, is_empty);
    std::ranges::for_each(taken_, cut_slot);
    left_.wait(lock, is_empty);
}

}  // namespace sanquan::inline support
