// A buyer's licences and packages for one asset, which count as one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/trade/buy/buyer.h"
#include "ledger/model/references.h"

namespace sanquan::trade {

inline bool names_renewal(std::string_view reference) {
    return reference.starts_with(references::renewal("", 1));
}

// Its licences are listed oldest first.
struct Holding : api::Holding {
    TimeMs time;  // when it was read

    [[nodiscard]] TimeMs until() const { return {until_ms()}; }
    [[nodiscard]] bool has_time_left() const { return time < until(); }
    [[nodiscard]] bool runs(const api::HeldLicence& licence) const {
        return licence.from_ms() <= time.value && time.value < licence.until_ms();
    }
    // Empty if the order has given no licence.
    [[nodiscard]] api::HeldLicence licence_of(const std::string& order) const;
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
TimeMs time_of_answer(Buyer& buyer, const api::Stamp& stamp);

}  // namespace sanquan::trade
