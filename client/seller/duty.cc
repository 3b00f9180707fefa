#include "client/seller/duty.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <map>

#include "client/support/http/curl.h"
#include "ledger/crypto/random.h"

namespace sanquan::seller {
namespace {

using DutyPause = std::chrono::milliseconds;

// A balancer may send a look to this copy's own closed port, so one look is not enough.
constexpr int kFirstLooks = 4;
constexpr DutyPause kFirstLooksTime{1'000};
constexpr DutyPause kCopyTimeout{2'000};
// Longer than a restart, and than the last requests and claims of a copy that stops.
constexpr DutyPause kSilenceMin{5'000};
constexpr DutyPause kSilenceSpread{2'000};
constexpr DutyPause kStandbyPause{500};
constexpr DutyPause kDutyPauseMin{20};
constexpr DutyPause kDutyPauseMax{2'000};
constexpr DutyPause kDutyNap{100};
// A younger copy that stays so long cannot see this one, for instance because the address has moved to it.
constexpr DutyPause kYoungerCopyGrace{3'000};
constexpr int kLooksUntilBlind = 16;

DutyPause random_pause_below(DutyPause bound) {
    return DutyPause(random_number() % static_cast<std::uint64_t>(bound.count()));
}

}  // namespace

std::string make_copy_name(TimeMs now) {
    return fmt::format("{:016x}{:016x}", now.value, random_number());
}

Sighting look_for_copy(const std::string& address, ByteView tls_pin,
                       std::chrono::milliseconds timeout) {
    // A kept connection would always lead to the same copy.
    Curl curl;
    const auto status = curl.perform({.url = "https://" + address + "/healthz",
                                      .pinned_key = Bytes(tls_pin),
                                      .timeout = timeout});
    return status && *status == 200 ? Sighting(curl.header(kCopyHeader).value_or(""))
                                    : std::nullopt;
}

// Copies that looked in step behind a round-robin balancer could each meet only themselves.
void Duty::pause(std::chrono::milliseconds about) {
    for (DutyPause left = about / 2 + random_pause_below(about); left.count() > 0 && !must_stop_();
         left -= kDutyNap) {
        time_.let_pass(std::min(left, kDutyNap));
    }
}

bool Duty::is_taken() {
    const auto end = time_.steady() + kFirstLooksTime;
    for (int looks = 0; looks < kFirstLooks; ++looks) {
        const auto left = std::chrono::duration_cast<DutyPause>(end - time_.steady());
        if (left.count() > 0 && look_(left)) {
            return true;
        }
    }
    return false;
}

void Duty::stand_by() {
    // Several spares thus take over at different times, and the later ones see the first.
    const DutyPause silence = kSilenceMin + random_pause_below(kSilenceSpread);
    for (auto seen = time_.steady(); !must_stop_() && time_.steady() < seen + silence;) {
        pause(kStandbyPause);
        if (!must_stop_() && look_(kCopyTimeout)) {
            seen = time_.steady();
        }
    }
}

bool Duty::watch(const std::string& own, const std::function<void()>& on_blind) {
    std::map<std::string, std::chrono::steady_clock::time_point> younger;  // since when
    int looks_until_blind = kLooksUntilBlind;
    for (DutyPause next = kDutyPauseMin; !must_stop_(); pause(next)) {
        next = std::min(next * 3 / 2, kDutyPauseMax);
        const Sighting seen = look_(kCopyTimeout);
        if (!seen) {
            if (looks_until_blind == 1) {
                on_blind();
            }
            looks_until_blind = std::max(looks_until_blind - 1, 0);
            continue;
        }
        looks_until_blind = 0;
        if (*seen == own) {
            continue;
        }
        const auto now = time_.steady();
        if (*seen < own || now >= younger.emplace(*seen, now).first->second + kYoungerCopyGrace) {
            return true;
        }
        next = kDutyNap;
    }
    return false;
}

}  // namespace sanquan::seller
