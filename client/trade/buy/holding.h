// A buyer's licences and packages for one asset, which count as one.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/trade/buy/buyer.h"

namespace sanquan::trade {

// Every program names a renewal by this and the order that it renews, so two programs never renew twice.
constexpr std::string_view kRenewalPrefix = "renew-";

struct HeldLicence {
    std::string grant;
    std::string order;  // empty if the licence came without one
    std::string listing;
    wire::Plan plan;
    TimeMs from;
    TimeMs until;
    std::optional<std::uint64_t> uses_left;  // without those that an open meter has reserved
};

struct Holding {
    std::string asset;
    TimeMs time;  // when it was read
    TimeMs until;
    std::string renews;                 // the order that a renewal would continue
    std::string listing;                // of that order, or its latest successor
    std::vector<HeldLicence> licences;  // oldest first
    boost::json::object shown;          // as the API has it

    [[nodiscard]] bool has_time_left() const { return time < until; }
    [[nodiscard]] bool runs(const HeldLicence& licence) const {
        return licence.from <= time && time < licence.until;
    }
    // Null if the order has given no licence.
    [[nodiscard]] const HeldLicence* licence_of(const std::string& order) const;
};

// It has no licences if the buyer holds none, or if the node is too old to know holdings.
Result<Holding> load_holding(Buyer& buyer, const std::string& asset);
Result<std::vector<Holding>> load_holdings(Buyer& buyer);

struct RenewalOrder {
    std::string reference;
    std::string order;  // empty if it has not been placed
};

// The renewal of an order. One that was refunded does not count, and its reference is passed over.
Result<RenewalOrder> find_renewal(Buyer& buyer, const std::string& order);

// The time of the answer's block, or the buyer's clock if that is later.
TimeMs time_of_answer(Buyer& buyer, const boost::json::object& answer);

// The objects in the member `list` of all pages. `target` ends with its last parameter.
Result<std::vector<boost::json::object>> load_all_pages(Buyer& buyer, const std::string& target,
                                                        std::string_view list);

}  // namespace sanquan::trade
