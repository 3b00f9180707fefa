#include "client/cli/shell/subcommand.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <type_traits>
#include <utility>

namespace sanquan::cli {

Option* Option::required(bool is_required) {
    return apply([&] { option_->required(is_required); });
}
Option* Option::needs(Option* other) {
    return apply([&] { option_->needs(other->option_); });
}
Option* Option::needs(const std::string& name) {
    return apply([&] { option_->needs(name); });
}
Option* Option::excludes(Option* other) {
    return apply([&] { option_->excludes(other->option_); });
}
Option* Option::excludes(const std::string& name) {
    return apply([&] { option_->excludes(name); });
}
Option* Option::expected(int count) {
    return apply([&] { option_->expected(count); });
}
Option* Option::expected(int least, int most) {
    return apply([&] { option_->expected(least, most); });
}
Option* Option::allow_extra_args(bool allowed) {
    return apply([&] { option_->allow_extra_args(allowed); });
}
Option* Option::delimiter(char separator) {
    return apply([&] { option_->delimiter(separator); });
}
Option* Option::one_of(const std::vector<std::string>& words) {
    return apply([&] { option_->check(CLI::IsMember(words)); });
}
Option* Option::one_of_any_case(const std::vector<std::string>& words) {
    return apply([&] { option_->transform(CLI::IsMember(words, CLI::ignore_case)); });
}
Option* Option::in_range(int least, int most) {
    return apply([&] { option_->check(CLI::Range(least, most)); });
}
Option* Option::in_range(unsigned least, unsigned most) {
    return apply([&] { option_->check(CLI::Range(least, most)); });
}
Option* Option::not_negative() {
    return apply([&] { option_->check(CLI::NonNegativeNumber.description("")); });
}
Option* Option::check(std::function<std::string(const std::string&)> problem,
                      const std::string& kind) {
    return apply([&] { option_->check(CLI::Validator(std::move(problem), kind)); });
}
Option* Option::transform(const std::function<std::string(std::string)>& change) {
    return apply([&] { option_->transform(change); });
}
Option* Option::each(const std::function<void(std::string)>& visit) {
    return apply([&] { option_->each(visit); });
}
Option* Option::description(const std::string& text) {
    return apply([&] { option_->description(text); });
}
Option* Option::option_text(const std::string& text) {
    return apply([&] { option_->option_text(text); });
}
Option* Option::default_str(const std::string& text) {
    return apply([&] { option_->default_str(text); });
}
std::size_t Option::count() const { return option_ == nullptr ? 0 : option_->count(); }

OptionRule mandatory() {
    return [](Option& option) { option.required(); };
}
OptionRule one_value_each() {
    return [](Option& option) { option.allow_extra_args(false); };
}
OptionRule only_with(const char* other) {
    return [other](Option& option) { option.needs(other); };
}
OptionRule not_with(const char* other) {
    return [other](Option& option) { option.excludes(other); };
}
OptionRule one_of_words(std::vector<std::string> words) {
    return [all = std::move(words)](Option& option) { option.one_of(all); };
}
OptionRule from_to(int least, int most) {
    return [=](Option& option) { option.in_range(least, most); };
}
OptionRule from_to(unsigned least, unsigned most) {
    return [=](Option& option) { option.in_range(least, most); };
}

std::string examples_text(bool is_chinese, const std::string& lines) {
    return (is_chinese ? "示例：\n  " : "Example:\n  ") + lines + '\n';
}

Subcommand::Subcommand(CLI::App& app, bool is_chinese, std::span<const char* const> line)
    : app_(app), is_chinese_(is_chinese), line_(line) {
    for (const CLI::App* one = &app; one->get_parent() != nullptr; one = one->get_parent()) {
        keeps_options_ &=
            line.empty() || std::find(line.begin(), line.end(), one->get_name()) != line.end();
    }
}

template <typename Declare>
Option* Subcommand::keep_option(const Declare& declare) {
    return options_.emplace_back(std::make_unique<Option>(keeps_options_ ? declare() : nullptr))
        .get();
}

Subcommand* Subcommand::add_command(const char* name, const char* english, const char* chinese,
                                    const char* examples) {
    Subcommand* command = add_subcommand(name, is_chinese_ ? chinese : english);
    return examples == nullptr ? command : command->footer(examples_text(is_chinese_, examples));
}

Subcommand* Subcommand::add_group(const char* name, const char* english, const char* chinese,
                                  const char* examples) {
    return add_command(name, english, chinese, examples)->require_subcommand(1);
}

void Subcommand::add_options(std::initializer_list<OptionRow> rows) {
    for (const OptionRow& row : rows) {
        Option* option = bind(row.names, row.variable, is_chinese_ ? row.chinese : row.english);
        for (const OptionRule* rule : {&row.rule, &row.second_rule}) {
            if (*rule) {
                (*rule)(*option);
            }
        }
    }
}

void Subcommand::add_note(const char* english, const char* chinese) {
    footer((is_chinese_ ? chinese : english) + get_footer());
}

Subcommand* Subcommand::add_subcommand(const std::string& name, const std::string& about) {
    return keep(app_.add_subcommand(name, about));
}

Subcommand* Subcommand::get_subcommand(const std::string& name) {
    return keep(app_.get_subcommand(name));
}

bool Subcommand::has_subcommand(const std::string& name) const {
    return !app_.get_subcommands([&](const CLI::App* one) { return one->get_name() == name; })
                .empty();
}

bool Subcommand::has_subcommands() const { return !app_.get_subcommands({}).empty(); }

Subcommand* Subcommand::require_subcommand(int count) {
    app_.require_subcommand(count);
    return this;
}

Option* Subcommand::bind(const std::string& names, OptionVariable variable,
                         const std::string& about) {
    const auto declare = [&](auto* value) {
        if constexpr (std::is_same_v<decltype(value), bool*>) {
            return app_.add_flag(names, *value, about);
        } else {
            return app_.add_option(names, *value, about);
        }
    };
    return keep_option([&] { return std::visit(declare, variable); });
}

Option* Subcommand::add_option_function(const std::string& names,
                                        const std::function<void(const std::string&)>& take,
                                        const std::string& about) {
    return keep_option([&] { return app_.add_option_function<std::string>(names, take, about); });
}

Option* Subcommand::add_flag(const std::string& names, const std::string& about) {
    return keep_option([&] { return app_.add_flag(names, about); });
}

Option* Subcommand::add_flag(const std::string& names, bool& variable, const std::string& about) {
    return keep_option([&] { return app_.add_flag(names, variable, about); });
}

Option* Subcommand::add_flag_callback(const std::string& names, std::function<void()> on_flag,
                                      const std::string& about) {
    return keep_option([&] { return app_.add_flag_callback(names, std::move(on_flag), about); });
}

Option* Subcommand::get_option(const std::string& name) {
    return keep_option([&] { return app_.get_option(name); });
}

bool Subcommand::has_option(const std::string& name) const {
    return app_.get_option_no_throw(name) != nullptr;
}

Subcommand* Subcommand::footer(const std::string& text) {
    app_.footer(text);
    return this;
}

std::string Subcommand::get_footer() const { return app_.get_footer(); }

void Subcommand::callback(std::function<void()> body) { app_.callback(std::move(body)); }

Subcommand* Subcommand::keep(CLI::App* app) {
    return subcommands_.emplace_back(std::make_unique<Subcommand>(*app, is_chinese_, line_)).get();
}

}  // namespace sanquan::cli
