// A buyer's meters on the ledger: reading them, and getting the rest of a deposit back.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "client/cli/buy/buyer.h"
#include "ledger/base/amount.h"

namespace sanquan::cli::call {

struct Meter {
    boost::json::object shown;  // as the API has it
    std::string id;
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
Result<Meter> load_meter(buy::Buyer& buyer, const std::string& id);

// Ends a running meter, or closes one whose time for claims is over. Returns it as it is then.
Result<Meter> end_meter(buy::Buyer& buyer, const Meter& meter);
// Waits for an ended meter to close, while the buyer's patience lasts; kMeterTooEarly.
Result<Meter> await_closing(buy::Buyer& buyer, Meter meter);

}  // namespace sanquan::cli::call
