// What `sanquan sell` says about series, plans and the customers whom a change concerns.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// Labels and their values. A line without a value is not shown.
using PreviewLines = std::vector<std::pair<std::string, std::string>>;

// The promised frequency and the first edition.
void add_series_lines(const Context& context, const trade::Sale& sale, PreviewLines& lines);

// The plan's name, and the editions that its licence includes.
void add_plan_lines(const Context& context, const trade::Sale& sale,
                    const wire::CreateListing& listing, PreviewLines& lines);

// What the run means for running licences and agreed prices.
void add_customer_lines(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale, PreviewLines& lines);

// Who holds the asset whose file has changed, and the commands that give them the new one. `as` is empty or an option.
std::string changed_file_advice(const Context& context, const std::string& as,
                                const trade::Sale& sale);

// After the steps: what sells meanwhile, what runs out, and how to publish.
std::string plan_advice(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale);

}  // namespace sanquan::cli
