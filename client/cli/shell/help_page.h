// A command's help page as CLI11 builds it, but for its options: their columns also fit Chinese, and each says its default.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace sanquan::cli {

class HelpPage final : public CLI::Formatter {
  public:
    explicit HelpPage(bool chinese) : chinese_(chinese) {}
    std::string make_option(const CLI::Option* option, bool is_positional) const override;
    // " UINT:[1 - 500] REQUIRED": what follows the name.
    std::string make_option_opts(const CLI::Option* option) const override;
    std::string make_option_desc(const CLI::Option* option) const override;

  private:
    bool chinese_;
};

}  // namespace sanquan::cli
