// `sanquan serve`, its commands for keys (prepare, rotate and revoke), `serve clean`, `serve rebuild` and `serve upload`.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_serve_command(Subcommand& app, Context& context);

// Each of them sets `has_run`.
void add_service_key_commands(Subcommand& serve, Context& context, bool& has_run);
void add_clean_command(Subcommand& serve, Context& context, bool& has_run);
void add_rebuild_command(Subcommand& serve, Context& context, bool& has_run);
void add_upload_command(Subcommand& serve, Context& context, bool& has_run);

// An option that takes HOST:PORT.
Option* add_host_port_option(Subcommand& command, const Context& context, const std::string& name,
                             std::string& value, const std::string& about);

// Does what `serve upload ASSET` does, and returns its sentence.
Result<std::string> upload_asset(Context& context, const std::string& as, const std::string& asset);

}  // namespace sanquan::cli
