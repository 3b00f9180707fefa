// Turns each row of a table into the options of `sanquan sell`, as a user would type them.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/import/offers/offer_columns.h"
#include "client/import/sheets/columns.h"

namespace sanquan::imports {

struct OfferRules {
    std::string name;  // of the table, for messages
    std::function<Result<unsigned>(const std::string& currency)> exponent_of;
    std::function<bool(const std::string& name)> has_file;  // one may well be called "Total"
    OfferKind kind = OfferKind::kSale;
    bool has_offices = false;  // the command names some, for the rows that are not opened
    bool entrusts = false;     // the command does, so no row is opened
};

struct OfferRow {
    std::string place;  // "offers.csv, row 3"
    std::string file;
    std::map<std::string, std::string> choices;   // by option; an empty cell gives none
    std::map<std::string, std::string> headings;  // of those cells
};

// A row of an inventory that gives its data to nobody.
struct ClosedRow {
    std::string place;
    std::string file;
    std::vector<std::string> names;  // its titles and its asset, as far as it has them
};

struct Offers {
    std::vector<OfferRow> rows;
    std::vector<ClosedRow> closed;
    std::vector<std::string> remarks;  // what was skipped, guessed or converted
    std::vector<std::string> doubts;   // what a person should confirm
};

// Takes the table of find_offer_table. Any faulty cell fails it, and is named with row and heading.
Result<Offers> read_offers(const SheetTable& table, const OfferRules& rules,
                           const Language& language);

}  // namespace sanquan::imports
