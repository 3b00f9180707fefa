// The references of payments. `./check --fix` writes this file from ledger/model/references.toml.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

// clang-format off
namespace sanquan::references {

// A buyer's order for an asset. The node finds it whatever follows the asset; the console of 0.2.0 wrote after-ORDER there.
inline std::string purchase(const std::string& asset, const std::string& number) {
    return "buy-" + asset + "-" + number;
}

// A licence for calls, bought beside another licence for the same asset.
inline std::string call_licence(const std::string& listing) {
    return "call-" + listing;
}

// The renewal of an order. Each cancelled renewal uses up one attempt.
inline std::string renewal(const std::string& order, std::size_t attempt) {
    return "renew-" + order + (attempt > 1 ? "-" + std::to_string(attempt) : "");
}

// A refund of this many minor units. The command line of 0.3.0 added the currency.
inline std::vector<std::string> refund(const std::string& order, const std::string& amount, const std::string& currency) {
    return {"refund-" + order + "-" + amount, "refund-" + order + "-" + amount + currency};
}

// A refund of all that is left of an order's price.
inline std::string refund_of_rest(const std::string& order) {
    return "refund-" + order + "-rest";
}

// A meter that a saved budget pays for. The digest follows from the budget and the meter's number.
inline std::string budget_meter(const std::string& digest) {
    return "call-" + digest;
}

// An imported sale whose own reference does not fit the ledger.
inline std::string imported_sale(const std::string& digest) {
    return "ref-" + digest;
}

// The deposit of a meter that one program opens and closes.
inline std::string meter(const std::string& token) {
    return "meter-" + token;
}

// The fee for one download.
inline std::string paid_fetch(const std::string& token) {
    return "fetch-" + token;
}

// The fee for a use that the caller has not named.
inline std::string paid_use(const std::string& token) {
    return "use-" + token;
}

// The price of an asset's ownership.
inline std::string ownership_sale(const std::string& token) {
    return "sale-" + token;
}

// A payout to a member's bank account.
inline std::string payout(const std::string& token) {
    return "payout-" + token;
}

// Whatever a form of the console sends. It keeps its token while it is open.
inline std::string web_form(const std::string& token) {
    return "web-" + token;
}

}  // namespace sanquan::references
