// The accountant's commands. Main thread only.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// `invoices`, `month` and `report year`. The group `report` exists already.
void add_books_commands(Subcommand& app, Context& context);

void add_month_command(Subcommand& app, Context& context);
void add_year_command(Subcommand& reports, Context& context);

// `record`, `void` and `vat`. The one that runs sets `has_run`, because their parent is a command too.
void add_recording_commands(Subcommand& invoices, Context& context, bool& has_run);

}  // namespace sanquan::cli
