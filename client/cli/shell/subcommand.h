// How a command declares itself and its options. CLI11 parses them, and each method does what CLI11's of that name does.
//
// Every unit that includes CLI11 takes eight seconds longer to compile, so only this folder includes it.
// A Subcommand owns the objects that its methods return. Main thread only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace sanquan::cli {

class Option {
  public:
    explicit Option(CLI::Option& option) : option_(option) {}

    Option* required(bool is_required = true);
    Option* needs(Option* other);
    Option* needs(const std::string& name);
    Option* excludes(Option* other);
    Option* excludes(const std::string& name);

    Option* expected(int count);
    Option* expected(int least, int most);
    Option* allow_extra_args(bool allowed);
    Option* delimiter(char separator);

    Option* one_of(const std::vector<std::string>& words);
    // The variable gets the spelling of `words`.
    Option* one_of_any_case(const std::vector<std::string>& words);
    Option* in_range(int least, int most);
    Option* in_range(unsigned least, unsigned most);
    Option* not_negative();
    // `problem` says what is wrong with a value, or returns "". The help page calls such values `kind`.
    Option* check(std::function<std::string(const std::string&)> problem, const std::string& kind);
    Option* transform(const std::function<std::string(std::string)>& change);
    Option* each(const std::function<void(std::string)>& visit);

    Option* description(const std::string& text);
    Option* option_text(const std::string& text);
    Option* default_str(const std::string& text);

    // How often the option was typed.
    [[nodiscard]] std::size_t count() const;

  private:
    // Lets calls be chained, as CLI11's are.
    Option* after(const CLI::Option* /*changed*/) { return this; }

    CLI::Option& option_;
};

class Subcommand {
  public:
    explicit Subcommand(CLI::App& app) : app_(app) {}

    Subcommand* add_subcommand(const std::string& name, const std::string& about);
    Subcommand* get_subcommand(const std::string& name);
    [[nodiscard]] bool has_subcommand(const std::string& name) const;
    [[nodiscard]] bool has_subcommands() const;
    Subcommand* require_subcommand(int count);

    template <typename Value>
    Option* add_option(const std::string& names, Value& variable, const std::string& about) {
        return bind(names, &variable, about);
    }
    Option* add_option_function(const std::string& names,
                                const std::function<void(const std::string&)>& take,
                                const std::string& about);
    Option* add_flag(const std::string& names, const std::string& about);
    Option* add_flag(const std::string& names, bool& variable, const std::string& about);
    Option* add_flag_callback(const std::string& names, std::function<void()> on_flag,
                              const std::string& about);
    Option* get_option(const std::string& name);
    [[nodiscard]] bool has_option(const std::string& name) const;

    Subcommand* footer(const std::string& text);
    [[nodiscard]] std::string get_footer() const;
    void callback(std::function<void()> body);

  private:
    using Variable = std::variant<std::string*, std::vector<std::string>*, std::filesystem::path*,
                                  std::vector<std::filesystem::path>*, std::uint16_t*,
                                  std::uint32_t*, std::uint64_t*, std::optional<std::uint64_t>*>;

    Option* bind(const std::string& names, Variable variable, const std::string& about);
    Option* keep(CLI::Option* option);
    Subcommand* keep(CLI::App* app);

    CLI::App& app_;
    std::vector<std::unique_ptr<Option>> options_;
    std::vector<std::unique_ptr<Subcommand>> subcommands_;
};

}  // namespace sanquan::cli
