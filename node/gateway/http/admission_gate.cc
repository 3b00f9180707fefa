#include "node/gateway/http/admission_gate.h"

#include <algorithm>

#include "node/net/address_count.h"

namespace sanquan::node {
namespace {

// BOUND: entries without a connection are dropped beyond this.
constexpr std::size_t kAddressesMax = 16'384;

}  // namespace

AdmissionGate::Entry& AdmissionGate::entry(const std::string& address) {
    if (entries_.size() >= kAddressesMax && !entries_.contains(address)) {
        std::erase_if(entries_, [](const auto& pair) {
            return pair.second.connections + pair.second.body_bytes == 0;
        });
    }
    return entries_[address];
}

AdmissionGate::Entry& AdmissionGate::largest(Queue Entry::* queue) {
    // An address whose connections are all busy has none to give.
    const auto size = [queue](const Entry& one) {
        return (one.*queue).empty() ? std::size_t{0} : std::size_t{one.connections};
    };
    return std::max_element(
               entries_.begin(), entries_.end(),
               [&](const auto& a, const auto& b) { return size(a.second) < size(b.second); })
        ->second;
}

std::function<void()> AdmissionGate::release(std::uint64_t seat) {
    const auto found = seats_.find(seat);
    if (found == seats_.end()) {
        return {};
    }
    Entry& one = entries_[found->second.address];
    --one.connections;
    one.waiting.erase(found->second.turn);
    one.served.erase(found->second.turn);
    streams_.erase(seat);
    return std::move(seats_.extract(found).mapped().evict);
}

std::function<void()> AdmissionGate::take_from(Entry& one, Queue Entry::* queue) {
    const Queue& seats = one.*queue;
    return seats.empty() ? std::function<void()>() : release(seats.begin()->second);
}

AdmissionGate::Seat AdmissionGate::enter(const std::string& address, std::function<void()> evict) {
    std::function<void()> evict_other;
    std::uint64_t seat = 0;
    {
        const std::lock_guard lock(mutex_);
        Entry& one = entry(address);
        for (Queue Entry::* queue : {&Entry::waiting, &Entry::served}) {
            if (one.connections >= limits_.connections_per_address_max) {
                evict_other = take_from(one, queue);
            } else if (seats_.size() >= limits_.connections_max) {
                evict_other = take_from(largest(queue), queue);
            }
        }
        if (one.connections >= limits_.connections_per_address_max ||
            seats_.size() >= limits_.connections_max) {
            return {};
        }
        seat = next_seat_++;
        ++one.connections;
        one.waiting.emplace(next_turn_, seat);
        seats_.emplace(seat, Taken{address, std::move(evict), next_turn_++});
    }
    if (evict_other) {
        evict_other();
    }
    return {*this, seat};
}

void AdmissionGate::leave(std::uint64_t seat) {
    const std::lock_guard lock(mutex_);
    release(seat);
}

void AdmissionGate::queue_up(std::uint64_t seat, Queue Entry::* queue) {
    const std::lock_guard lock(mutex_);
    const auto found = seats_.find(seat);
    if (found == seats_.end()) {
        return;
    }
    Taken& taken = found->second;
    Entry& one = entries_[taken.address];
    one.waiting.erase(taken.turn);
    one.served.erase(taken.turn);
    if (queue != nullptr) {
        taken.turn = next_turn_++;
        (one.*queue).emplace(taken.turn, seat);
    }
}

bool AdmissionGate::begin_stream(std::uint64_t seat) {
    std::function<void()> evict_other;
    {
        const std::lock_guard lock(mutex_);
        const auto found = seats_.find(seat);
        if (found == seats_.end()) {
            return false;
        }
        const std::string& address = found->second.address;
        const auto own = static_cast<std::size_t>(
            std::count_if(streams_.begin(), streams_.end(),
                          [&](const auto& stream) { return stream.second == address; }));
        if (own >= limits_.event_streams_per_address_max) {
            return false;
        }
        if (streams_.size() >= limits_.event_streams_max) {
            evict_other = release(oldest_of_the_most(streams_));
        }
        streams_.emplace(seat, address);
    }
    if (evict_other) {
        evict_other();
    }
    return true;
}

bool AdmissionGate::take_body(const std::string& address, std::size_t bytes) {
    if (bytes == 0) {
        return true;
    }
    const std::lock_guard lock(mutex_);
    Entry& one = entry(address);
    if (one.body_bytes + bytes > limits_.body_bytes_max / 4 ||
        body_bytes_ + bytes > limits_.body_bytes_max) {
        return false;
    }
    one.body_bytes += bytes;
    body_bytes_ += bytes;
    return true;
}

void AdmissionGate::give_body(const std::string& address, std::size_t bytes) {
    if (bytes > 0) {
        const std::lock_guard lock(mutex_);
        entries_[address].body_bytes -= bytes;
        body_bytes_ -= bytes;
    }
}

AdmissionGate::Entry& AdmissionGate::filled(const std::string& address, double factor,
                                            Clock::time_point now) {
    Entry& one = entry(address);
    const double most = limits_.burst * factor;
    if (!one.known) {
        one.tokens = most;
        one.filled = now;
        one.known = true;
    }
    const std::chrono::duration<double> passed = now - one.filled;
    one.tokens = std::min(most, one.tokens + passed.count() * limits_.requests_per_second * factor);
    one.filled = now;
    return one;
}

bool AdmissionGate::can_spend(const std::string& address, Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    return filled(address, 1, now).tokens >= 1.0;
}

void AdmissionGate::charge(const std::string& address, double tokens, Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    Entry& one = filled(address, 1, now);
    one.tokens = std::max(one.tokens - tokens, -limits_.burst);
}

bool AdmissionGate::member_can_spend(const std::string& organisation, Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    return filled("member " + organisation, limits_.member_factor, now).tokens >= 1.0;
}

void AdmissionGate::charge_member(const std::string& organisation, double tokens,
                                  Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    Entry& one = filled("member " + organisation, limits_.member_factor, now);
    one.tokens = std::max(one.tokens - tokens, -limits_.burst * limits_.member_factor);
}

bool AdmissionGate::spend(const std::string& address, Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    Entry& one = filled(address, 1, now);
    if (one.tokens < 1.0) {
        return false;
    }
    one.tokens -= 1.0;
    return true;
}

}  // namespace sanquan::node
