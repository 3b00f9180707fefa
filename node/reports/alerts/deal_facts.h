// What the rules about deals need beyond a row of the journal. deals/alert_facts.h reads it from the state. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "ledger/base/amount.h"

namespace sanquan::alerts {

// An order that gives the owners of one asset less than a running grant of theirs asks.
struct Underpayment {
    std::string owner;  // the first, if there are several
    std::string grant;  // the worse one, under which the data is sold
    Amount given;
    Amount asked;
};

struct DealFacts {
    enum class Event : std::uint8_t {
        kNone,
        kOrder,
        kTrial,
        kCancellation,
        kRefund,  // by the seller, after the settlement
        kFreshEdition,
        kRepeatedEdition,
    };

    Event event = Event::kNone;
    Amount agreed;
    Amount listed;    // zero without a listed price
    Amount refunded;  // so far
    bool is_deposit = false;
    bool is_renewal = false;
    std::uint64_t term_ms = 0;
    std::string owner;  // of a series
    std::optional<Underpayment> underpayment;
};

}  // namespace sanquan::alerts
