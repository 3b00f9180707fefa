#include "client/support/http/seats.h"

#include <sys/socket.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace sanquan::inline support {
namespace {

// Its own thread then wakes, fails and leaves.
void cut_seat(Seats::Taken& seat) {
    if (seat.socket >= 0) {
        ::shutdown(std::exchange(seat.socket, -1), SHUT_RDWR);
    }
}

}  // namespace

std::optional<Seats::Seat> Seats::take(const std::string& visitor, int socket) {
    std::unique_lock lock(mutex_);
    // BOUND: a connection that was cut keeps its thread until that has noticed.
    const auto has_thread = [this] { return taken_.size() < 2 * count_; };
    if (!left_.wait_for(lock, std::chrono::seconds(1), has_thread) || !make_room()) {
        return std::nullopt;
    }
    return taken_.insert(taken_.end(), {visitor, socket});
}

bool Seats::make_room() {
    const auto is_open = [](const Taken& seat) { return seat.socket >= 0; };
    if (std::cmp_less(std::ranges::count_if(taken_, is_open), count_)) {
        return true;
    }
    std::map<std::string_view, int> counts;
    for (const Taken& seat : taken_) {
        counts[seat.visitor] += is_open(seat) ? 1 : 0;
    }
    const auto stays = [&](const Taken& seat) {
        return !is_open(seat) || seat.doing == Doing::kWorking;
    };
    Taken& first = *std::ranges::min_element(taken_, {}, [&](const Taken& seat) {
        return std::tuple(stays(seat), -counts[seat.visitor], seat.doing, seat.since);
    });
    if (stays(first)) {
        return false;
    }
    cut_seat(first);
    return true;
}

void Seats::note(Seat seat, Doing doing) {
    const std::scoped_lock lock(mutex_);
    seat->doing = doing;
    seat->since = std::chrono::steady_clock::now();
}

void Seats::pass_to(Seat seat, const std::string& visitor) {
    const std::scoped_lock lock(mutex_);
    seat->visitor = visitor;
}

void Seats::forget_socket(Seat seat) {
    const std::scoped_lock lock(mutex_);
    seat->socket = -1;
}

void Seats::leave(Seat seat) {
    const std::scoped_lock lock(mutex_);
    taken_.erase(seat);
    left_.notify_all();
}

void Seats::clear(std::chrono::seconds grace) {
    std::unique_lock lock(mutex_);
    for (Taken& seat : taken_) {
        if (seat.doing == Doing::kIdling) {
            cut_seat(seat);
        }
    }
    const auto is_empty = [this] { return taken_.empty(); };
    left_.wait_for(lock, grace, is_empty);
    std::ranges::for_each(taken_, cut_seat);
    left_.wait(lock, is_empty);
}

}  // namespace sanquan::inline support
