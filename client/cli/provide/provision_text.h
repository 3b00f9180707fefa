// What `sanquan provide` says. A table of any length fits one screen, so datasets in the same state are counted.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// By asset.
using OpenAddresses = std::map<std::string, std::string>;

std::string provisions_preview(Context& context, const trade::SellingParty& party,
                               const std::vector<trade::Sale>& sales);

// What entrusting means for the owner; empty if the run entrusts nothing.
std::string entrusting_remarks(const Context& context, const std::vector<trade::Sale>& sales);

// A line for each party or limit that the datasets wait for. `as` is the provider as the user typed it.
std::set<std::string> awaited_lines(Context& context, const std::string& as,
                                    const std::vector<trade::Sale>& sales);

// What is provided, and what is on its way.
std::string provisions_report(Context& context, const trade::SellingParty& party,
                              const std::string& as, const std::vector<trade::Sale>& sales,
                              const OpenAddresses& addresses);

// Explains each failure, or unless `is_whole` only the first one of each kind.
std::string stuck_provisions_text(Context& context, const trade::SellingParty& party,
                                  const std::vector<trade::Sale>& sales, bool is_whole);

boost::json::object provisions_json(const std::vector<trade::Sale>& sales,
                                    const OpenAddresses& addresses);

}  // namespace sanquan::cli
