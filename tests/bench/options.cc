#include "tests/bench/options.h"

#include <CLI/CLI.hpp>
#include <cstdlib>

namespace sanquan::bench {
namespace {

CLI::Option* declare(CLI::App& app, const std::string& name, bool& flag) {
    return app.add_flag(name, flag);
}

CLI::Option* declare(CLI::App& app, const std::string& name, std::vector<std::string>& files) {
    return app.add_option(name, files)->check(CLI::ExistingFile);
}

CLI::Option* declare(CLI::App& app, const std::string& name, auto& value) {
    return app.add_option(name, value);
}

}  // namespace

void parse_options(int argc, char** argv, const std::string& purpose,
                   const std::vector<Option>& options) {
    CLI::App app(purpose);
    for (const Option& option : options) {
        std::visit([&](auto* value) { return declare(app, option.name, *value); }, option.value)
            ->description(option.help)
            ->required(option.required);
    }
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        std::exit(app.exit(error));
    }
}

}  // namespace sanquan::bench
