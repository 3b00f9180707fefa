// What a seller's machine remembers of a sale: sales/DIGEST.json in its service's folder.
//
// A note holds the choices and the salt, and recognises a file that was moved. It never says how far the sale has come.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <string>

#include "client/support/session.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// The notes about files that are no longer where they were, by their size in bytes.
using LostFiles = std::multimap<std::string, boost::json::object>;
LostFiles load_lost_files(const SellingParty& party);

// Adds the choices of earlier runs to those that this run states. kCorrupt.
Status recall_choices(const Session& session, const SellingParty& party, const LostFiles& lost,
                      Sale& sale);

// Whether this run states a choice that belongs to one listing, rather than to the asset.
bool states_listing_terms(const Sale& sale);

// Remembers the choices and the asset, and tells the delivery service about the file once it is registered.
Status save_sale(const SellingParty& party, const Sale& sale);

}  // namespace sanquan::trade
