// `sanquan catalogue read`, and what it shares with the other commands that take a catalogue.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "client/import/catalogues/harvest.h"

namespace sanquan::cli {

// FILE..., --format, --encoding, --sheet, --columns, --access, --publisher and --date-order.
void add_harvest_options(Subcommand& command, const Context& context,
                         imports::HarvestOptions& options);

// Lines for people: the form, the columns as matched, and the warnings.
std::string harvest_text(const Context& context, const imports::Harvest& harvest);

void add_catalogue_read_command(Subcommand& catalogue, Context& context);

}  // namespace sanquan::cli
