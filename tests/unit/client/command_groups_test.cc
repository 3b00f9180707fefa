// Goal: `--help` is short, `--help-all` shows every command once, in a group, and programs still read the list.
// Method: the groups are compared with the tree of commands, and the page is read as scripts read it.

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <sstream>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/shell/program.h"
#include "tests/support/catch.h"
#include "tests/unit/client/run_program.h"

namespace sanquan::cli {
namespace {

std::vector<std::string> grouped_commands() {
    std::vector<std::string> names;
    for (const CommandGroup& group : command_groups()) {
        names.insert(names.end(), group.commands.begin(), group.commands.end());
    }
    return names;
}

TEST_CASE("every top-level command is in exactly one group", "[cli]") {
    CLI::App app("test", "sanquan");
    Context context;
    add_commands(app, context);
    const auto grouped = grouped_commands();
    const auto commands = app.get_subcommands({});
    for (const CLI::App* command : commands) {
        INFO("list " << command->get_name() << " once in command_groups.cc");
        CHECK(std::ranges::count(grouped, command->get_name()) == 1);
    }
    CHECK(grouped.size() == commands.size());
}

TEST_CASE("a read that timed out does not point to a transaction", "[cli]") {
    const auto advises_explain = [](const std::string& detail) {
        Context context;
        const std::ostringstream said;
        auto* const terminal = std::cerr.rdbuf(said.rdbuf());
        report(context, Error{Code::kTimeout, detail});
        std::cerr.rdbuf(terminal);
        return said.str().find("sanquan explain") != std::string::npos;
    };
    CHECK(!advises_explain("the journal has reached block 1 of 9; ask again"));
    CHECK(!advises_explain("alerts have reached block 1 of 9; retry shortly"));
    CHECK(advises_explain("the transaction is not in a block yet; ask again"));
    CHECK(advises_explain("the node did not answer"));
}

TEST_CASE("the labels of groups neither end the list nor look like commands", "[cli][chinese]") {
    for (const std::string language : {"en", "zh"}) {
        const std::string page = run({"--lang", language, "--help-all"}).out;
        const std::string heading = language == "en" ? "\nSubcommands:\n" : "\n子命令:\n";
        INFO(page);
        REQUIRE(page.find(heading) != std::string::npos);
        std::istringstream lines(page.substr(page.find(heading) + heading.size()));
        std::vector<std::string> listed;
        std::size_t labels = 0;
        for (std::string line; std::getline(lines, line) && line.starts_with(' ');) {
            if (line.starts_with("  ")) {
                listed.push_back(line.substr(2, line.find(' ', 2) - 2));
            } else {
                CHECK(line.find_first_of("abcdefghijklmnopqrstuvwxyz") != 1);
                ++labels;
            }
        }
        CHECK(listed == grouped_commands());
        CHECK(labels == command_groups().size());
    }
}

TEST_CASE("the first page fits one screen", "[cli][chinese]") {
    for (const std::string language : {"en", "zh"}) {
        const std::string page = run({"--lang", language, "--help"}).out;
        INFO(page);
        CHECK(std::ranges::count(page, '\n') <= 40);
        CHECK(page.find("sanquan --help-all") != std::string::npos);
        std::size_t commands = 0;
        for (const CommandGroup& group : first_page_groups()) {
            for (const std::string name : group.commands) {
                CHECK(page.find("\n  " + name + ' ') != std::string::npos);
                ++commands;
            }
        }
        CHECK(commands <= 20);
    }
}

void check_both_pages(const CLI::App& command, const std::string& heading) {
    const std::string page = command.help();
    const std::string full = command.help("", CLI::AppFormatMode::All);
    INFO(page);
    CHECK(page.starts_with(command.get_description() + "\n\n" + heading + "\n  "));
    CHECK(std::ranges::count(page, '\n') <= 45);
    for (const CLI::Option* option : command.get_options()) {
        INFO(option->get_name());
        CHECK(full.find(option->get_description()) != std::string::npos);
        CHECK(
            (!option->get_required() || page.find(option->get_description()) != std::string::npos));
    }
    for (const CLI::App* inner : command.get_subcommands({})) {
        check_both_pages(*inner, heading);
    }
}

TEST_CASE("short help leads with an example and hides nothing required", "[cli][chinese]") {
    for (const bool is_chinese : {false, true}) {
        CLI::App app("test", "sanquan");
        Context context;
        context.chinese = is_chinese;
        const auto commands = add_commands(app, context);
        check_both_pages(app, is_chinese ? "示例：" : "Example:");
    }
    CHECK(run({"sell", "--help"}).out.find("  --salt") == std::string::npos);
    CHECK(run({"sell", "--help-all"}).out.find("  --salt") != std::string::npos);
}

void check_same_pages(const CLI::App& command, std::vector<const char*> line) {
    line.push_back(command.get_name().c_str());
    CLI::App app("test", "sanquan");
    Context context;
    const auto commands = add_commands(app, context, line);
    const CLI::App* named = &app;
    for (std::size_t i = 1; i < line.size(); ++i) {
        named = named->get_subcommand(line[i]);
    }
    CHECK(named->help() == command.help());
    CHECK(named->get_footer() == command.get_footer());
    CHECK(named->get_options().size() == command.get_options().size());
    CHECK((app.get_subcommand("renew")->get_option_no_throw("--as") != nullptr) ==
          std::ranges::any_of(
              line, [](std::string_view word) { return word == "renew" || word == "completion"; }));
    for (const CLI::App* inner : command.get_subcommands({})) {
        check_same_pages(*inner, line);
    }
}

TEST_CASE("a command loses nothing when the others drop their options", "[cli]") {
    CLI::App app("test", "sanquan");
    Context context;
    const auto commands = add_commands(app, context);
    check_same_pages(app, {});
}

}  // namespace
}  // namespace sanquan::cli
