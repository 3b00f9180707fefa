// What the commands of sanquan-node share: exit codes, how a failure is shown, and how main() finds each command.
//
// Commands run on the main thread.
#pragma once

#include <filesystem>
#include <functional>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace CLI {
class App;
}

namespace sanquan::node {

enum ExitCode : int {
    kExitOk = 0,
    kExitInternal = 1,
    kExitUsage = 2,
    kExitConfig = 3,
    kExitDirectory = 4,
    kExitDamaged = 5,
    kExitAddress = 6,
    kExitStorage = 7,
    kExitDiverged = 8,
    kExitUndecided = 9,
};

struct Command {
    const CLI::App* arguments;  // parsed() when the user chose this command
    std::function<int()> run;   // answers the exit code
};

// Each adds its options and help to `app`. Running the node has no subcommand: its options are the program's.
Command add_run_command(CLI::App& app);
Command add_init_command(CLI::App& app);
Command add_verify_data_command(CLI::App& app);
Command add_backup_command(CLI::App& app);
Command add_restore_command(CLI::App& app);
Command add_repair_command(CLI::App& app);
Command add_restart_command(CLI::App& app);
Command add_vectors_command(CLI::App& app);

// `running`: the node had started, so a failure without an exit code of its own is one of storage.
int exit_code_of(const Error& error, bool running);
// Shows the failure on standard error and answers its exit code.
int refuse(const Error& error, bool running = false);
// The same with advice of the command's own, or as one JSON object on standard output.
int refuse_with(const Error& error, std::string_view advice, bool json);

// The whole file, at most 4 MiB; kIo.
Result<Bytes> read_text(const std::filesystem::path& path);

// The sentence below a failure: that of its code, unless a node's files call for a better one.
std::string_view file_advice(const Error& error);

}  // namespace sanquan::node
