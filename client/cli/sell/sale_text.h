// Sales as people and programs read them.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/support/repeated_command.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// What the party declares and offers by signing. Defaults of legal weight are marked, with the option that changes them.
std::string sales_preview(Context& context, const trade::SellingParty& party,
                          const std::vector<trade::Sale>& sales);

// Who gets provided data.
std::string provided_way_text(const Context& context, const trade::ProvisionTerms& terms);

// Why one sale has failed, or who must act next. Equal texts let many sales share a paragraph.
std::string what_follows(Context& context, const trade::SellingParty& party,
                         const trade::Sale& sale, bool is_one_of_many);

// How far the sales have come, and who must act next.
std::string sales_report(Context& context, const trade::SellingParty& party,
                         const std::vector<trade::Sale>& sales);

void warn_of_moved_file(const Context& context, const trade::Sale& sale);
void warn_of_kept_level(const Context& context, const trade::Sale& sale);

boost::json::object sales_json(const std::vector<trade::Sale>& sales);

// What the operator runs to list the file on the owner's terms, without --as.
std::string operators_command(const trade::Sale& sale);

// How `sanquan sell` is told of the sale.
std::string sale_command(const trade::Sale& sale, std::vector<RepeatedOption> further = {});

// Gives each conflict its sentence, with the command that mends it. `as` is the seller as the user typed it.
std::vector<trade::Sale> with_remedies(const Context& context, const trade::SellingParty& party,
                                       const std::string& as, std::vector<trade::Sale> sales);

}  // namespace sanquan::cli
