// What a seller's machine remembers of a sale: sales/DIGEST.json in its service's folder.
//
// A note holds the choices and the salt, and recognises a file that was moved. It never says how far the sale has come.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "client/support/session.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

struct SaleNote {
    SaleOptions options;
    boost::json::object plans = {};   // the options of each further plan that is not listed yet
    boost::json::object stored = {};  // the whole file; empty if there is none
};

using NotesByFingerprint = std::map<std::string, SaleNote>;
// The notes about files that are no longer where they were, by their size in bytes and then by their salt.
using LostFiles = std::map<std::string, std::map<Bytes, NotesByFingerprint>>;
LostFiles load_lost_files(const SellingParty& party);

// Adds the choices of earlier runs to those that this run states. kCorrupt.
Status recall_choices(const Session& session, const SellingParty& party, const LostFiles& lost,
                      Sale& sale);
// The same for a sale whose choices were all typed just now. It also finds the asset.
Status recall_sale(const Session& session, const SellingParty& party, const LostFiles& lost,
                   Sale& sale);

// Whether this run states a choice that belongs to one listing, rather than to the asset.
bool states_listing_terms(const Sale& sale);

// Whether it states a price, a term or a trial. Without those, --plan only gives the sale's own listing a name.
bool states_an_offer(const Sale& sale);

// New terms for a listing may have to wait until the offices approve the series. Later runs then count them as stated.
void note_waiting_terms(bool are_waiting, Sale& sale);
bool has_waiting_terms(const Sale& sale);

// Whether the sale is a further plan that cannot be listed yet, so that its note must keep its terms.
bool is_pending_plan(const Sale& sale);

// The --not-personal that `sell` remembers in this service's folder.
std::string load_noted_explanations(const std::filesystem::path& folder, const std::string& asset);

// Whether an earlier run sold this folder as one dataset.
bool was_sold_packed(const SellingParty& party, const std::filesystem::path& folder);

// Remembers the choices and the assets, and tells the delivery service about the files that are registered.
Status save_sales(const Session& session, const SellingParty& party,
                  const std::vector<const Sale*>& sales);

}  // namespace sanquan::trade
