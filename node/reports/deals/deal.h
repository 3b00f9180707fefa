// One way in which a party got data or a right to it, with all the money that followed. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/reports/books/payment.h"

namespace sanquan::deals {

using accounting::Sum;

enum class Way : std::uint8_t {
    kLicence,  // this and the next four are orders
    kSubscription,
    kTrial,
    kCalls,
    kAgreement,
    kOwnership,  // at once, or by an order
    kShares,     // of an asset or, without one, of a company
    kGrant,      // a licence without an order
    kOperation,  // the right to operate the asset
};

enum class Standing : std::uint8_t {
    kOpen,  // ordered, and not settled yet
    kDisputed,
    kCancelled,  // it ended before its settlement
    kRunning,    // the term has not ended; a stop may still bar the use
    kEnded,
    kRevoked,  // itself, or with the right from which it came
    kDone,     // ownership has passed
};

// What one payee has of a deal, in one role and for one asset. The seller has a part too.
struct Part {
    std::string payee;
    accounting::Entry role = accounting::Entry::kShare;  // or kFee, or kTax
    std::string source = {};  // the asset for whose owners this is: the deal's own, or a source
    Sum received = 0;         // less what it gave back
    std::uint64_t promised_points = 0;  // by the listing, or else by the owner's grant
    Sum promised = 0;  // that share of the agreed price, or of more if more was earned
    Sum held = 0;      // its share of what is still in escrow
};

// paid = held + net() + returned.
struct Sums {
    Sum paid = 0;      // by the buyer
    Sum held = 0;      // in escrow; of a step or a period, the change
    Sum gross = 0;     // reached the payees
    Sum refunded = 0;  // of `gross`, given back by them
    Sum returned = 0;  // to the buyer, by the payees or from escrow

    [[nodiscard]] Sum net() const { return gross - refunded; }
    void add(const Sums& more);
    bool operator==(const Sums&) const = default;
};

// What one row of the journal did to a deal.
struct Step {
    journal::Place place;
    TimeMs time;
    journal::Kind kind = journal::Kind::kOrder;
    std::string currency = {};
    bool is_trade = false;      // as journal::Row::is_trade
    bool hides_sums = false;    // the reader sees only its own parts, and `sums` is zero
    bool is_of_order = false;   // and not of a use, a meter or an agreement
    bool is_too_large = false;  // over 30 digits: it has no parts, and only a Total can add it up
    Sums sums = {};
    std::vector<Part> parts = {};  // they add up to sums.net(), unless some are hidden

    // A step that only pays an advance back has parts, but no sums (advances.h).
    [[nodiscard]] bool moves_money() const { return sums != Sums() || !parts.empty(); }
};

// What is hidden from the reader is empty or zero.
struct Deal {
    std::string id;  // of the order; else of the grant; else of the journal's row
    Way way = Way::kLicence;
    Standing standing = Standing::kOpen;
    TimeMs time;  // of the order, grant or sale
    std::string asset;
    std::string sector;
    std::vector<std::string> sources;  // of every depth, ascending
    std::string seller;
    std::string buyer;
    std::string exchange;
    std::string listing;
    std::string order;
    std::string grant;
    std::string currency;       // empty while nothing has a price
    std::optional<Sum> listed;  // none without a listing in that currency
    Sum agreed = 0;
    TimeMs from;  // the term, once there is a licence
    TimeMs until;
    TimeMs revoked;

    Sums sums;  // of the steps in `currency`
    std::vector<Part> parts;
    std::vector<Step> steps;  // in ledger order

    bool hides_parties = false;  // and the ids and the term: the reader is only a payee
    bool hides_price = false;    // `listed` and `agreed`
    bool hides_sums = false;
    bool hides_parts = false;  // of the other payees
};

}  // namespace sanquan::deals
