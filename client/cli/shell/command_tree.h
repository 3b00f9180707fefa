// Looks around in the parser's tree of commands, for code that serves all of them alike.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace sanquan::cli {

// The innermost command of the parsed line.
inline CLI::App& chosen_command(CLI::App& root) {
    CLI::App* command = &root;
    while (!command->get_subcommands().empty()) {
        command = command->get_subcommands().front();
    }
    return *command;
}

// Such as "asset show", without the program's name.
inline std::string command_path(const CLI::App& command) {
    std::string path;
    for (const CLI::App* one = &command; one->get_parent() != nullptr; one = one->get_parent()) {
        path.insert(0, one->get_name() + (path.empty() ? "" : " "));
    }
    return path;
}

// Whether the line gives the option to this command or to one above it.
inline bool was_typed(const CLI::App& command, const std::string& name) {
    for (const CLI::App* one = &command; one != nullptr; one = one->get_parent()) {
        if (const auto* option = one->get_option_no_throw(name);
            option != nullptr && !option->empty()) {
            return true;
        }
    }
    return false;
}

}  // namespace sanquan::cli
