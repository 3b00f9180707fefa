// Sales as people and programs read them.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/sell/sale.h"

namespace sanquan::cli {

// What the party declares and offers by signing. Defaults of legal weight are marked, with the option that changes them.
std::string sales_preview(Context& context, const SellingParty& party,
                          const std::vector<Sale>& sales);

// How far the sales have come, and who must act next.
std::string sales_report(Context& context, const SellingParty& party,
                         const std::vector<Sale>& sales);

boost::json::object sales_json(const std::vector<Sale>& sales);

// What the operator runs to list the file on the owner's terms, without --as.
std::string operators_command(const Sale& sale);

bool is_on_sale(const Sale& sale);
// Whether it failed, or waiting cannot help it.
bool is_stuck(const Sale& sale);

}  // namespace sanquan::cli
