// A buyer's meters on the ledger: reading them, and getting the rest of a deposit back.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <string>

#include "client/trade/buy/buyer.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {

struct Meter {
    boost::json::object shown;  // as the API has it
    std::string id;
    std::string listing;
    std::string order;
    std::string buyer;
    std::string seller;
    std::uint64_t calls = 0;
    std::uint64_t claimed = 0;
    Amount paid;
    Amount rest;  // of the deposit
    std::string currency;
    TimeMs until;
    TimeMs claim_until;
    bool is_open = false;
    bool is_closed = false;  // neither: it has ended, and waits for the seller's last claim
};

Meter read_meter(const boost::json::object& shown);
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
