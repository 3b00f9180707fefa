// `sanquan-node init`: makes the data directory of a validator.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <string>

#include "node/base/log.h"
#include "node/commands/command.h"
#include "node/first_start.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfInit = R"(Examples:
  sanquan-node init --config net/nodes/NAME/node.toml
  sanquan-node init --config net/nodes/NAME/node.toml --after-loss

Initialising a validator twice could make it vote twice, which breaks the ledger's safety. So init refuses an existing
directory, and you must use --after-loss if the directory is gone. Without a flag, init asks the peers and refuses if the
ledger already has blocks. Audit nodes need no init.
)";

struct InitFlags {
    std::string config;
    bool after_loss = false;
    bool joining = false;
    bool first_start = false;
};

int init(const InitFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    const Beginning beginning = flags.after_loss ? Beginning::kAfterLoss
                                : flags.joining  ? Beginning::kJoining
                                                 : Beginning::kNew;
    if (beginning == Beginning::kNew && !flags.first_start) {
        const Status logging = start_log("error", {});
        const Status status = logging ? check_first_start(*config) : logging;
        if (!status) {
            return refuse(status.error());
        }
    }
    if (const Status status = initialise(*config, beginning); !status) {
        return refuse(status.error());
    }
    std::cout << "initialised " << config->data_dir.string() << " for " << config->name << '\n';
    return kExitOk;
}

}  // namespace

Command add_init_command(CLI::App& app) {
    const auto flags = std::make_shared<InitFlags>();
    CLI::App* command = app.add_subcommand("init", "Create the data directory (once per node)");
    command->footer(kHelpOfInit);
    command->add_option("--config", flags->config, "TOML file of this node")->required();
    command->add_flag("--after-loss", flags->after_loss,
                      "The validator lost its data directory: abstain until voting is safe");
    command
        ->add_flag("--joining", flags->joining,
                   "The validator has never voted with this key: it is joining a running ledger or "
                   "has a new vote key")
        ->excludes("--after-loss");
    command
        ->add_flag("--first-start", flags->first_start,
                   "The founding validator has never run: do not ask the peers")
        ->excludes("--after-loss", "--joining");
    return {command, [flags] { return init(*flags); }};
}

}  // namespace sanquan::node
