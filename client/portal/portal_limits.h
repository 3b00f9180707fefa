// What one visitor or one member may ask of the portal. Any thread. Everything fails with kRateLimited.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/portal/portal_settings.h"
#include "client/support/http/fair_shares.h"

namespace sanquan::portal {

// Who sent a request, and what the request holds until it is answered.
struct PortalCaller {
    std::string visitor;
    std::string member = {};  // empty unless a member has signed
    std::vector<HeldShares::Share> shares = {};

    [[nodiscard]] const std::string& account() const { return member.empty() ? visitor : member; }
};

class PortalLimits {
  public:
    explicit PortalLimits(const PortalBounds& bounds);

    // For what the portal answers from its memory.
    Status take_page(const PortalCaller& caller);
    Status take_request(const PortalCaller& caller);
    // A delivery service counts all the portal's strangers as one, so each gets only a small part of that budget.
    Status take_stranger_request(const PortalCaller& caller);
    // Likewise, but one visitor can fetch an office's whole catalogue at once.
    Status take_open_request(const PortalCaller& caller);

    Status hold_thread(PortalCaller& caller);
    Status hold_transfer(PortalCaller& caller);
    Status hold_memory(PortalCaller& caller, std::size_t bytes);

    [[nodiscard]] std::size_t transfers() const {
        return visitor_transfers_.total() + member_transfers_.total();
    }

  private:
    RateShares pages_;
    RateShares visitor_requests_;
    RateShares member_requests_;
    RateShares stranger_requests_;
    RateShares open_requests_;
    HeldShares threads_;
    HeldShares visitor_transfers_;
    HeldShares member_transfers_;
    HeldShares memory_;
};

}  // namespace sanquan::portal
