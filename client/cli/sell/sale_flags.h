// Declares and reads the options that a sale's note remembers, for `sell` and `provide`. Main thread.
#pragma once

#include <list>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/sale_options.h"

namespace sanquan::cli {

struct SellOption {
    trade::SaleOption trade::SaleOptions::* member;
    const char* english;
    const char* chinese;
    bool is_list = false;
};

// The parser keeps references to the values, so they must not move.
using TypedOptions =
    std::list<std::pair<trade::SaleOption trade::SaleOptions::*, std::vector<std::string>>>;

// Those that describe a dataset, whatever becomes of it.
std::span<const SellOption> dataset_options();

void add_sell_options(const Context& context, std::span<const SellOption> options,
                      Subcommand& command, TypedOptions& typed);
trade::SaleOptions typed_options(const TypedOptions& typed);

// The sale's note keeps the id of whoever the profile does not know, so that a later namesake cannot take its place.
Status look_up_parties(Context& context, trade::SaleOptions& options);

}  // namespace sanquan::cli
