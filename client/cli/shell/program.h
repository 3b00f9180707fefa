// The whole command line as one function, so that tests run it as a person does.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace CLI {
class App;
}

namespace sanquan::cli {

struct Context;
class Subcommand;

// What `sanquan --version` tells: the release, and the release with its commit.
std::string_view version();
std::string_view build_id();

// Adds the commands of every folder (client/cli/all_commands.cc).
void add_all_commands(Subcommand& app, Context& context);

// Adds the global flags and every command. `context` and the result must live while the parser runs.
// With a `line`, only the commands that it names get their options.
std::unique_ptr<Subcommand> add_commands(CLI::App& parser, Context& context,
                                         std::span<const char* const> line = {});

// Runs one command line and answers its exit code (command.h, ExitCode); 1 for what no command foresaw.
int run_program(int argc, const char* const* argv);

void add_completion_command(const CLI::App& parser, Subcommand& app, Context& context);

// Who uses which command, for the list in `sanquan --help-all`. Every top-level command belongs to exactly one group.
struct CommandGroup {
    const char* english;
    const char* chinese;
    std::vector<const char*> commands;
};

// The groups and their commands in the order of the help page, the everyday ones first.
std::vector<CommandGroup> command_groups();
// The at most 20 commands of `sanquan --help`.
std::vector<CommandGroup> first_page_groups();

}  // namespace sanquan::cli
