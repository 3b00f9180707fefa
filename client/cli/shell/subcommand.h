// How a command declares itself and its options. Rows serve most of them, and each other method does what CLI11's of that name does.
//
// Every unit that includes CLI11 takes eight seconds longer to compile, so only this folder includes it.
// Declaring the options of all commands takes as long as running one, so a command that the line does not name drops its options.
// A Subcommand owns the objects that its methods return. Main thread only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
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
    // Null stands for a dropped option, whose methods do nothing.
    explicit Option(CLI::Option* option) : option_(option) {}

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
    template <typename Change>
    Option* apply(const Change& change) {
        if (option_ != nullptr) {
            change();
        }
        return this;
    }

    CLI::Option* option_;
};

// What a row demands of its option. Another option that it names must be declared before it.
using OptionRule = std::function<void(Option&)>;

OptionRule mandatory();
// A list takes one value each time that the option is typed.
OptionRule one_value_each();
OptionRule only_with(const char* other);
OptionRule not_with(const char* other);
OptionRule one_of_words(std::vector<std::string> words);
OptionRule from_to(int least, int most);
OptionRule from_to(unsigned least, unsigned most);

// A bool makes the option a flag.
using OptionVariable =
    std::variant<bool*, std::string*, std::vector<std::string>*, std::filesystem::path*,
                 std::vector<std::filesystem::path>*, std::uint16_t*, std::uint32_t*,
                 std::uint64_t*, std::optional<std::uint64_t>*>;

struct OptionRow {
    const char* names;
    OptionVariable variable;
    const char* english;
    const char* chinese;
    OptionRule rule = nullptr;
    OptionRule second_rule = nullptr;
};

class Subcommand {
  public:
    // `line` holds the words that will be parsed. Without any, every command keeps its options.
    Subcommand(CLI::App& app, bool is_chinese, std::span<const char* const> line);

    [[nodiscard]] bool keeps_options() const { return keeps_options_; }

    // `examples` are the command lines at the end of the help page.
    Subcommand* add_command(const char* name, const char* english, const char* chinese,
                            const char* examples = nullptr);
    // A command that only holds other commands.
    Subcommand* add_group(const char* name, const char* english, const char* chinese,
                          const char* examples);
    void add_options(std::initializer_list<OptionRow> rows);
    // Puts a text of whole lines above the examples.
    void add_note(const char* english, const char* chinese);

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
    Option* bind(const std::string& names, OptionVariable variable, const std::string& about);
    template <typename Declare>
    Option* keep_option(const Declare& declare);
    Subcommand* keep(CLI::App* app);

    CLI::App& app_;
    bool is_chinese_;
    std::span<const char* const> line_;
    bool keeps_options_ = true;
    std::vector<std::unique_ptr<Option>> options_;
    std::vector<std::unique_ptr<Subcommand>> subcommands_;
};

// "Example:" or "示例：" and the indented lines.
std::string examples_text(bool is_chinese, const std::string& lines);

}  // namespace sanquan::cli
