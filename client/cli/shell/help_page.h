// A command's help page as CLI11 builds it, but for its options: their columns also fit Chinese, and each says its default.
// The program's own page lists the commands in groups. That is `--help-all`; short_help.cc makes the pages of `--help`.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

class HelpPage final : public CLI::Formatter {
  public:
    explicit HelpPage(const Context& context) : context_(context) {}
    std::string make_help(const CLI::App* app, std::string name,
                          CLI::AppFormatMode mode) const override;
    std::string make_subcommands(const CLI::App* app, CLI::AppFormatMode mode) const override;
    std::string make_option(const CLI::Option* option, bool is_positional) const override;
    // " UINT:[1 - 500] REQUIRED": what follows the name.
    std::string make_option_opts(const CLI::Option* option) const override;
    std::string make_option_desc(const CLI::Option* option) const override;

  private:
    std::string make_first_page(const CLI::App* root) const;
    std::string make_short_page(const CLI::App* command, const std::string& name) const;

    const Context& context_;
    bool is_short_ = false;
};

// The same fact as error.what(), with the flags and values as they were typed.
std::string chinese_usage(const CLI::ParseError& error);

}  // namespace sanquan::cli
