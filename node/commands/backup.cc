// `sanquan-node backup` and `sanquan-node restore`.
#include "node/backup.h"

#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <string>

#include "node/commands/command.h"
#include "node/commands/restore_gap.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfBackup = R"(Examples:
  sanquan-node backup --config net/nodes/NAME/node.toml --to backups/monday

The node may keep running. The backup holds every block that it had reported when the command began, and the state. It holds
no keys and no votes, and it is not encrypted. What else belongs in the safe: docs/operate/backup.md.
)";

constexpr const char* kHelpOfRestore = R"(Examples:
  sanquan-node restore --config net/nodes/NAME/node.toml --from backups/monday

The data directory must be absent or empty. A backup of any node of the same ledger will do. Votes are never restored: a
validator abstains until the others have shown that it cannot vote twice.

First it asks the other nodes for the blocks after the backup. If they lack some, it warns, and at a terminal it asks
whether to go on. `sanquan-node repair` can fill such a gap from old folders. See docs/operate/recover.md.
)";

struct BackupFlags {
    std::string config;
    std::string folder;
    bool no_verify = false;
    bool allow_gap = false;

    [[nodiscard]] BackupOptions options() const {
        return {!no_verify, [](const std::string& step) { std::cerr << step << '\n'; }, {}};
    }
};

// The codes' own sentences speak of a node's directory and of init, which would mislead here.
int refuse_copy(const Error& error, const std::string& source) {
    const int code = exit_code_of(error, /*running=*/error.code == Code::kIo);
    std::cerr << "sanquan-node: " << to_string(error) << '\n';
    if (code == kExitDamaged) {
        std::cerr << "  The copy of " << source
                  << " is damaged and was discarded. Keep the source: `sanquan-node repair` can "
                     "use what is left of it.\n";
    }
    return code;
}

int run_backup(const BackupFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    const auto height = make_backup(*config, flags.folder, flags.options());
    if (!height) {
        return refuse_copy(height.error(), config->data_dir);
    }
    std::cout << "backed up " << config->name << " at block " << height->value << " to "
              << flags.folder
              << "\nThe backup holds no keys; docs/operate/backup.md lists what belongs in the "
                 "safe.\n";
    return kExitOk;
}

int run_restore(const BackupFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    BackupOptions options = flags.options();
    std::string remedy;
    options.before_copy = [&](const std::filesystem::path& scratch) -> Status {
        SANQUAN_TRY_ASSIGN(
            remedy,
            check_restore_gap(*config, {flags.config, flags.folder, flags.allow_gap}, scratch));
        return {};
    };
    const auto height = restore_backup(*config, flags.folder, options);
    if (!height) {
        return refuse_copy(height.error(), flags.folder);
    }
    std::cout << "restored " << config->name << " at block " << height->value << '\n';
    if (config->role == NodeRole::kValidator) {
        std::cout << "It will abstain until a quorum of the other validators has answered. Make "
                     "sure that its old machine stays off.\n";
    }
    std::cout << (remedy.empty()
                      ? "next: start its service, or run sanquan-node --config " + flags.config
                      : "next: it cannot catch up across the gap, so run " + remedy)
              << '\n';
    return kExitOk;
}

std::shared_ptr<BackupFlags> add_backup_flags(CLI::App& command, const char* folder,
                                              const char* help) {
    auto flags = std::make_shared<BackupFlags>();
    command.add_option("--config", flags->config, "TOML file of this node")->required();
    command.add_option(folder, flags->folder, help)->required();
    command.add_flag("--no-verify", flags->no_verify,
                     "Compare only the checksums of the copy, and do not execute its blocks again");
    return flags;
}

}  // namespace

Command add_backup_command(CLI::App& app) {
    CLI::App* command =
        app.add_subcommand("backup", "Copy the ledger of a running or stopped node");
    command->footer(kHelpOfBackup);
    const auto flags = add_backup_flags(*command, "--to", "New or empty folder for the backup");
    return {command, [flags] { return run_backup(*flags); }};
}

Command add_restore_command(CLI::App& app) {
    CLI::App* command = app.add_subcommand("restore", "Create the data directory from a backup");
    command->footer(kHelpOfRestore);
    const auto flags =
        add_backup_flags(*command, "--from", "Folder that `sanquan-node backup` wrote");
    command->add_flag("--allow-gap", flags->allow_gap,
                      "Do not ask, even if no node has the blocks after the backup");
    return {command, [flags] { return run_restore(*flags); }};
}

}  // namespace sanquan::node
