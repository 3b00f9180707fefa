// `sell --vat`: the VAT of a listing. It stands beside the terms, so changing it needs no approval.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// "6%" is included in the price, and "6% extra" or "6% 不含税" comes on top. kBadVat.
Result<wire::SetVat> parse_vat(const Language& language, std::string_view typed);

Status read_vat_terms(const Session& session, const SellingParty& party, Sale& sale);

// What the listing will say. A replacement keeps the present VAT, unless the run states another.
std::optional<wire::SetVat> planned_vat(const Sale& sale);

// Whether the run states another VAT than the present listing has.
bool changes_vat(const Sale& sale);

// For a listing that stays.
void add_vat_change(const Session& session, const SellingParty& party, const Sale& sale,
                    SaleMoves& moves);

// For the listing that the same moves create, so that it never sells without its VAT.
void add_new_listings_vat(const Sale& sale, const std::string& reference, SaleMoves& moves);

}  // namespace sanquan::trade
