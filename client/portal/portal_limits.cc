#include "client/portal/portal_limits.h"

#include <algorithm>
#include <utility>

namespace sanquan::portal {
namespace {

constexpr double kBurstSeconds = 20;
constexpr double kPagesPerRequest = 10;
constexpr double kStrangerPart = 0.1;
constexpr double kStrangerBurst = 200;
constexpr double kOpenFilesPart = 0.2;
constexpr double kOpenFilesBurst = 600;
// BOUND: bodies and answers that are held whole. Small ones are bounded by the connections, so large ones cannot block them.
constexpr std::size_t kUncountedBytes = 128U << 10U;
constexpr std::size_t kCallerBytesMax = 16U << 20U;
constexpr std::size_t kHeldBytesMax = 128U << 20U;

RateShares with_usual_burst(double per_second) { return {per_second, per_second * kBurstSeconds}; }

Status take_turn(RateShares& shares, const PortalCaller& caller) {
    return shares.take(caller.account())
               ? Status()
               : fail(Code::kRateLimited, "too many requests from " + caller.account());
}

Status hold_share(HeldShares& shares, PortalCaller& caller, std::size_t amount,
                  const char* why_not) {
    caller.shares.push_back(shares.take(caller.account(), amount));
    return caller.shares.back() ? Status() : fail(Code::kRateLimited, why_not);
}

}  // namespace

PortalLimits::PortalLimits(const PortalBounds& bounds)
    : pages_(with_usual_burst(bounds.visitor_requests_per_second * kPagesPerRequest)),
      visitor_requests_(with_usual_burst(bounds.visitor_requests_per_second)),
      member_requests_(with_usual_burst(bounds.member_requests_per_second)),
      stranger_requests_(bounds.visitor_requests_per_second * kStrangerPart, kStrangerBurst),
      open_requests_(bounds.visitor_requests_per_second * kOpenFilesPart, kOpenFilesBurst),
      threads_(std::max(bounds.connections / 8, 8U), bounds.connections),
      visitor_transfers_(bounds.visitor_transfers, bounds.connections / 8 + 1),
      member_transfers_(bounds.member_transfers, bounds.connections / 2 + 1),
      memory_(kCallerBytesMax, kHeldBytesMax) {}

Status PortalLimits::take_page(const PortalCaller& caller) { return take_turn(pages_, caller); }

Status PortalLimits::take_request(const PortalCaller& caller) {
    return take_turn(caller.member.empty() ? visitor_requests_ : member_requests_, caller);
}

Status PortalLimits::take_stranger_request(const PortalCaller& caller) {
    return take_turn(stranger_requests_, caller);
}

Status PortalLimits::take_open_request(const PortalCaller& caller) {
    return take_turn(open_requests_, caller);
}

Status PortalLimits::hold_thread(PortalCaller& caller) {
    return hold_share(threads_, caller, 1, "too many requests are running at once");
}

Status PortalLimits::hold_transfer(PortalCaller& caller) {
    return hold_share(caller.member.empty() ? visitor_transfers_ : member_transfers_, caller, 1,
                      "too many downloads and uploads are running at once");
}

Status PortalLimits::hold_memory(PortalCaller& caller, std::size_t bytes) {
    return bytes <= kUncountedBytes ? Status()
                                    : hold_share(memory_, caller, std::min(bytes, kCallerBytesMax),
                                                 "too many large requests are running at once");
}

}  // namespace sanquan::portal
