// The commands of this folder.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_explain_command(Subcommand& app, Context& context);
// After add_operation_commands, whose groups it extends.
void add_query_commands(Subcommand& app, Context& context);

// `sanquan asset search`.
void add_search_command(Subcommand& asset, Context& context);
// `sanquan export catalogue`.
void add_export_command(Subcommand& app, Context& context);

// `subject` is anything that asset_finder.h knows.
// `format` is "tree", "dot", "svg" or "prov".
Status show_provenance(Context& context, const std::string& subject, const std::string& as,
                       const std::string& format);

// `sanquan govern show`. Call it after add_operation_commands, which makes the group.
void add_proposal_query(Subcommand& app, Context& context);

}  // namespace sanquan::cli
