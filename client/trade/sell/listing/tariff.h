// An exchange's tariff: the share of each payment that it asks of new listings. Sellers follow it, and the exchange checks it.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "ledger/base/result.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::trade {

// The form refuses more.
constexpr std::uint32_t kTariffMax = 5'000;

// In basis points.
struct Tariff {
    std::uint32_t files = 0;
    std::uint32_t calls = 0;
};

// By exchange.
using Tariffs = std::map<std::string, Tariff>;

using GetFromNode = std::function<Result<boost::json::object>(const std::string& target)>;

// Those in force. A node or a ledger that knows no tariffs has none.
Result<Tariffs> load_tariffs(const GetFromNode& get);

// It replaces the sender's earlier one.
wire::Operation make_tariff_statement(const Tariff& tariff);

// What the listing's exchange asks of it; empty without a tariff, and for a listing that takes no money.
std::optional<std::uint32_t> asked_fee(const Tariffs& tariffs, const wire::CreateListing& listing);

std::uint32_t fee_of(const wire::CreateListing& listing);

// Only the seller's own share pays for the difference. If that is too small, the fee stays lower.
void set_fee(std::uint32_t fee, const std::string& seller, wire::CreateListing& listing);

// "300" and "3%" are both 300 basis points. Empty beyond the whole.
std::optional<std::uint32_t> parse_share(std::string typed);

// "3%" or "2.50%".
std::string share_text(std::uint32_t basis_points);

}  // namespace sanquan::trade
