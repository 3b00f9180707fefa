// Which fee a sale pays its exchange. Without I/O.
#pragma once

#include "client/support/session.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// A fee that the user chose stays. A running listing keeps its own until something else replaces it, and new terms follow the tariff.
void follow_tariff(const Session& session, const Tariffs& tariffs, Sale& sale);

}  // namespace sanquan::trade
