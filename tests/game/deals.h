// Ordinary business as the guides describe it. Players and checks put their moves together from these.
#pragma once

#include "tests/game/board.h"

namespace sanquan::game {

// An honest member that owns nothing, so that checks can sell to it.
constexpr const char* kCustomer = "X-CUSTOMER";
// A hostile member outside China.
constexpr const char* kAbroad = "X-ABROAD";

// The fields that give the party a key of its own, for a registration or a claim.
std::string keys_for(const Board& board, const std::string& party);
Move make_entry(const Board& board, const std::string& registrar, const std::string& party,
                const std::string& region);

// `terms` are further fields of the grant.
Move make_operation_right(const Board& board, const std::string& owners, const std::string& asset,
                          const std::string& holder, const std::string& terms = "");
// A licence for which the holder pays at each use, unless the price is 0.
Move make_licence(const Board& board, const std::string& owners, const std::string& asset,
                  const std::string& holder, std::uint64_t price);
Move make_paid_use(const Board& board, const std::string& licence, std::uint64_t price);

// The owners of the asset and of each source get `points`, and the seller keeps the rest.
std::string split_of(const Board& board, const std::string& asset, const std::string& seller,
                     std::uint64_t points);
// The holder of the operation right offers licences for a month. They are free if the price is 0.
Move make_listing(const Board& board, const std::string& right, std::uint64_t price,
                  std::uint64_t owners_points = 2'500);
Move make_order(const Board& board, const std::string& buyer, const std::string& listing);
// The edition that an order of a series names, or else the asset's content.
Bytes content_to_deliver(const Board& board, const wire::OrderRecord& order);
Move make_sale(const Board& board, const std::string& owners, const std::string& asset,
               const std::string& buyer, std::uint64_t price);
// All owners sell the asset with its delivery.
Move make_ownership_order(const Board& board, const std::string& asset, const std::string& buyer);

// `rest` are further fields of the statement, such as those that value_of() makes.
Move make_statement(const std::string& signers, const std::string& form, const std::string& subject,
                    const std::string& rest = "");
std::string value_of(const std::string& name, const std::string& value);

}  // namespace sanquan::game
