// A buyer's meters on the ledger: reading them, and getting the rest of a deposit back.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "client/trade/buy/buyer.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {

// One that is neither open nor closed has ended, and waits for the seller's last claim.
struct Meter : api::Meter {
    [[nodiscard]] bool is_open() const {
        return effective_status() == api::MeterEffectiveStatus::kOpen;
    }
    [[nodiscard]] bool is_closed() const {
        return effective_status() == api::MeterEffectiveStatus::kClosed;
    }
    // What the seller has been paid, and what that leaves of the deposit.
    [[nodiscard]] Amount cost() const;
    [[nodiscard]] Amount rest() const;
};

Result<Meter> load_meter(Buyer& buyer, const std::string& id);

// Ends a running meter, or closes one whose time for claims is over. Returns it as it is then.
Result<Meter> end_meter(Buyer& buyer, const Meter& meter);
// Waits for an ended meter to close, while the buyer's patience lasts; kMeterTooEarly.
Result<Meter> await_closing(Buyer& buyer, Meter meter);

// Paid calls that brought no answer, by listing.
using CallLosses = std::map<std::string, std::uint64_t>;

// Accepts the loss of such calls wherever the latest meter has closed, which frees the window. No `listing` means all.
Result<CallLosses> write_off_calls(Buyer& buyer, const std::string& listing);

}  // namespace sanquan::trade
