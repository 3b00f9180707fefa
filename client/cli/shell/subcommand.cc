#include "client/cli/shell/subcommand.h"

#include <CLI/CLI.hpp>
#include <utility>

namespace sanquan::cli {

Option* Option::required(bool is_required) { return after(option_.required(is_required)); }
Option* Option::needs(Option* other) { return after(option_.needs(&other->option_)); }
Option* Option::needs(const std::string& name) { return after(option_.needs(name)); }
Option* Option::excludes(Option* other) { return after(option_.excludes(&other->option_)); }
Option* Option::excludes(const std::string& name) { return after(option_.excludes(name)); }
Option* Option::expected(int count) { return after(option_.expected(count)); }
Option* Option::expected(int least, int most) { return after(option_.expected(least, most)); }
Option* Option::allow_extra_args(bool allowed) { return after(option_.allow_extra_args(allowed)); }
Option* Option::delimiter(char separator) { return after(option_.delimiter(separator)); }
Option* Option::one_of(const std::vector<std::string>& words) {
    return after(option_.check(CLI::IsMember(words)));
}
Option* Option::one_of_any_case(const std::vector<std::string>& words) {
    return after(option_.transform(CLI::IsMember(words, CLI::ignore_case)));
}
Option* Option::in_range(int least, int most) {
    return after(option_.check(CLI::Range(least, most)));
}
Option* Option::in_range(unsigned least, unsigned most) {
    return after(option_.check(CLI::Range(least, most)));
}
Option* Option::not_negative() {
    return after(option_.check(CLI::NonNegativeNumber.description("")));
}
Option* Option::check(std::function<std::string(const std::string&)> problem,
                      const std::string& kind) {
    return after(option_.check(CLI::Validator(std::move(problem), kind)));
}
Option* Option::transform(const std::function<std::string(std::string)>& change) {
    return after(option_.transform(change));
}
Option* Option::each(const std::function<void(std::string)>& visit) {
    return after(option_.each(visit));
}
Option* Option::description(const std::string& text) { return after(option_.description(text)); }
Option* Option::option_text(const std::string& text) { return after(option_.option_text(text)); }
Option* Option::default_str(const std::string& text) { return after(option_.default_str(text)); }
std::size_t Option::count() const { return option_.count(); }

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

Option* Subcommand::bind(const std::string& names, Variable variable, const std::string& about) {
    return keep(
        std::visit([&](auto* value) { return app_.add_option(names, *value, about); }, variable));
}

Option* Subcommand::add_option_function(const std::string& names,
                                        const std::function<void(const std::string&)>& take,
                                        const std::string& about) {
    return keep(app_.add_option_function<std::string>(names, take, about));
}

Option* Subcommand::add_flag(const std::string& names, const std::string& about) {
    return keep(app_.add_flag(names, about));
}

Option* Subcommand::add_flag(const std::string& names, bool& variable, const std::string& about) {
    return keep(app_.add_flag(names, variable, about));
}

Option* Subcommand::add_flag_callback(const std::string& names, std::function<void()> on_flag,
                                      const std::string& about) {
    return keep(app_.add_flag_callback(names, std::move(on_flag), about));
}

Option* Subcommand::get_option(const std::string& name) { return keep(app_.get_option(name)); }

bool Subcommand::has_option(const std::string& name) const {
    return app_.get_option_no_throw(name) != nullptr;
}

Subcommand* Subcommand::footer(const std::string& text) {
    app_.footer(text);
    return this;
}

std::string Subcommand::get_footer() const { return app_.get_footer(); }

void Subcommand::callback(std::function<void()> body) { app_.callback(std::move(body)); }

Option* Subcommand::keep(CLI::Option* option) {
    return options_.emplace_back(std::make_unique<Option>(*option)).get();
}

Subcommand* Subcommand::keep(CLI::App* app) {
    return subcommands_.emplace_back(std::make_unique<Subcommand>(*app)).get();
}

}  // namespace sanquan::cli
