// `sanquan-node repair`.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>

#include "node/base/log.h"
#include "node/commands/command.h"
#include "node/commands/progress_lines.h"
#include "node/commands/repair_output.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfRepair = R"(Examples:
  sanquan-node repair --config net/nodes/NAME/node.toml --dry-run
  sanquan-node repair --config net/nodes/NAME/node.toml --from backups --from /mnt/old-disk

Stop the node, and leave its data where it is. The command gathers blocks from that data, from the other nodes, from folders
in and beside the data directory, and from each --from. It builds and verifies a new ledger, which needs as much room again.
It keeps the old data, changes no source and no vote log, and can be repeated after an interruption.

The exit code is 0 if the ledger verifies, 5 if blocks are gone, and 9 if a source that may have them was not heard.
See docs/operate/history.md.
)";

struct RepairFlags {
    std::string config;
    RepairOptions options;
    unsigned wait = 10;
    bool json = false;

    [[nodiscard]] std::string command() const {
        std::string text = "sanquan-node repair --config " + shell_word(config);
        for (const std::string& folder : options.survey.from) {
            text.append(" --from ").append(shell_word(folder));
        }
        for (const std::string& source : options.survey.without) {
            text.append(" --without ").append(shell_word(source));
        }
        return text + (options.accepts_loss ? " --accept-loss" : "");
    }
};

Result<RepairReport> repair_with_progress(const RepairFlags& flags) {
    SANQUAN_TRY_ASSIGN(const NodeConfig config, load_config(flags.config));
    SANQUAN_TRY(start_log("error", {}));
    ProgressLines lines;
    RepairOptions options = flags.options;
    options.survey.wait = std::chrono::seconds(flags.wait);
    options.survey.progress = lines.listener();
    SANQUAN_TRY_ASSIGN(RepairReport report, repair_archive(config, options));
    if (config.role == NodeRole::kValidator) {
        report.votes = config.data_dir / "votes";
    }
    return report;
}

int run_repair(const RepairFlags& flags) {
    const auto report = repair_with_progress(flags);
    if (!report) {
        return refuse_with(report.error(), "No data was removed, and the command can be repeated.",
                           flags.json);
    }
    std::cout << (flags.json ? repair_json : repair_text)(*report, flags.command());
    return report->end == RepairEnd::kLost        ? kExitDamaged
           : report->end == RepairEnd::kUndecided ? kExitUndecided
                                                  : kExitOk;
}

}  // namespace

Command add_repair_command(CLI::App& app) {
    const auto flags = std::make_shared<RepairFlags>();
    RepairOptions& options = flags->options;
    CLI::App* command = app.add_subcommand(
        "repair", "Rebuild a stopped node's history from peers, backups and old folders");
    command->footer(kHelpOfRepair);
    command->add_option("--config", flags->config, "TOML file of this node")->required();
    command->add_option("--from", options.survey.from,
                        "A backup, an old data directory, or a folder of them; may be repeated");
    command->add_option("--without", options.survey.without,
                        "A node or folder to leave out; may be repeated");
    command->add_option("--wait", flags->wait, "Seconds to wait for the other nodes")
        ->check(CLI::Range(1, 3'600))
        ->capture_default_str();
    command->add_flag("--accept-loss", options.accepts_loss,
                      "If blocks are gone, let this audit node begin after them");
    command->add_flag("--dry-run", options.is_dry_run,
                      "Show which source has which blocks, and change nothing");
    command->add_flag("--json", flags->json, "Print the result or failure as one JSON object");
    return {command, [flags] { return run_repair(*flags); }};
}

}  // namespace sanquan::node
