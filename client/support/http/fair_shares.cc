#include "client/support/http/fair_shares.h"

#include <algorithm>
#include <vector>

namespace sanquan::inline support {
namespace {

// BOUND: beyond this, the half that has asked least is forgotten.
constexpr std::size_t kRatedClientsMax = 32'768;

void forget_modest(std::map<std::string, RateShares::Clock::time_point>& clients) {
    std::vector<RateShares::Clock::time_point> times;
    times.reserve(clients.size());
    for (const auto& client : clients) {
        times.push_back(client.second);
    }
    const auto middle = times.begin() + std::ssize(times) / 2;
    std::ranges::nth_element(times, middle);
    std::erase_if(clients, [&](const auto& client) { return client.second <= *middle; });
}

RateShares::Clock::duration clock_span(double seconds) {
    return std::chrono::duration_cast<RateShares::Clock::duration>(
        std::chrono::duration<double>(seconds));
}

}  // namespace

RateShares::RateShares(double per_second, double burst)
    : interval_(clock_span(1 / per_second)), credit_(interval_ * static_cast<Clock::rep>(burst)) {}

bool RateShares::take(const std::string& client, Clock::time_point now) {
    const std::scoped_lock lock(mutex_);
    if (refilled_at_.size() >= kRatedClientsMax) {
        forget_modest(refilled_at_);
    }
    Clock::time_point& refilled = refilled_at_[client];
    const Clock::time_point later = std::max(refilled, now) + interval_;
    if (later > now + credit_) {
        return false;
    }
    refilled = later;
    return true;
}

HeldShares::Share HeldShares::take(const std::string& client, std::size_t amount) {
    const std::scoped_lock lock(mutex_);
    const auto found = held_.find(client);
    const std::size_t own = found == held_.end() ? 0 : found->second;
    const std::size_t room = own == 0 ? total_max_ : total_max_ - total_max_ / 4;
    if (amount > each_max_ - own || total_ + amount > room) {
        return nullptr;
    }
    held_[client] += amount;
    total_ += amount;
    return {this, [this, client, amount](void* /*shares*/) {
                const std::scoped_lock again(mutex_);
                total_ -= amount;
                held_[client] -= amount;
                if (held_[client] == 0) {
                    held_.erase(client);
                }
            }};
}

std::size_t HeldShares::total() const {
    const std::scoped_lock lock(mutex_);
    return total_;
}

}  // namespace sanquan::inline support
