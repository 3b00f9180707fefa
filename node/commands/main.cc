// sanquan-node: a validator or audit node, and the tools that look at its data directory.
#include <google/protobuf/stubs/logging.h>

#include <CLI/CLI.hpp>
#include <array>
#include <exception>
#include <iostream>

#include "node/commands/command.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

int dispatch(int argc, char** argv) {
    CLI::App app{"sanquan-node: a validator or audit node of a Sanquan ledger"};
    app.set_version_flag("--version", build_id());
    app.require_subcommand(0, 1);
    const Command run_node = add_run_command(app);
    const std::array tools{add_init_command(app),   add_verify_data_command(app),
                           add_backup_command(app), add_restore_command(app),
                           add_repair_command(app), add_restart_command(app),
                           add_vectors_command(app)};
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        // The library's own codes are above 100; help and version are no errors.
        return app.exit(error) == 0 ? kExitOk : kExitUsage;
    }
    for (const Command& tool : tools) {
        if (tool.arguments->parsed()) {
            return tool.run();
        }
    }
    return run_node.run();
}

}  // namespace
}  // namespace sanquan::node

int main(int argc, char** argv) {
    // SECURITY: the library would write a line to standard error for every malformed message of a stranger.
    google::protobuf::SetLogHandler(nullptr);
    try {
        return sanquan::node::dispatch(argc, argv);
    } catch (const std::exception& error) {
        std::cerr << "sanquan-node: INTERNAL: " << error.what() << '\n';
        return sanquan::node::kExitInternal;
    }
}
