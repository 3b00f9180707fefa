#include "client/cli/shell/help_page.h"

#include <cctype>

#include "client/cli/shell/program.h"

namespace sanquan::cli {

std::string HelpPage::make_help(const CLI::App* app, std::string name,
                                CLI::AppFormatMode mode) const {
    if (mode == CLI::AppFormatMode::All) {
        return Formatter::make_help(app, name, CLI::AppFormatMode::Normal);
    }
    HelpPage page(*this);
    page.is_short_ = true;
    return app->get_parent() == nullptr ? page.make_first_page(app)
                                        : page.make_short_page(app, name);
}

// Programs read this list up to the first blank line, and take what is indented by two spaces for a command.
// So the groups follow each other directly, and their labels are indented by one space.
std::string HelpPage::make_subcommands(const CLI::App* app, CLI::AppFormatMode mode) const {
    if (app->get_parent() != nullptr) {
        return Formatter::make_subcommands(app, mode);
    }
    std::vector<const CLI::App*> left = app->get_subcommands({});
    std::string text = '\n' + left.front()->get_group() + ":\n";
    for (const CommandGroup& group : command_groups()) {
        text += context_.say(" {0}:\n", " {1}：\n", group.english, group.chinese);
        for (const char* name : group.commands) {
            const CLI::App* command = app->get_subcommand(name);
            text += make_subcommand(command);
            std::erase(left, command);
        }
    }
    for (const CLI::App* command : left) {  // a command that lacks a group must not be hidden
        text += make_subcommand(command);
    }
    return text;
}

std::string HelpPage::make_option(const CLI::Option* option, bool is_positional) const {
    std::string line = "  " + make_option_name(option, is_positional) + make_option_opts(option);
    std::size_t width = display_width(line);
    if (width >= column_width_) {
        line += '\n';
        width = 0;
    }
    return line.append(column_width_ - width, ' ') + make_option_desc(option) + '\n';
}

std::string HelpPage::make_option_opts(const CLI::Option* option) const {
    if (!option->get_option_text().empty()) {
        return " " + option->get_option_text();
    }
    if (option->get_type_size() == 0) {  // a flag
        return {};
    }
    // "TEXT", "TEXT:{en,zh}" or "UINT:INT in [1 - 500]"
    const std::string type = option->get_type_name();
    const auto colon = std::min(type.find(':'), type.size());
    const auto range = type.find('[', colon);
    std::string text = " " + get_label(type.substr(0, colon)) +
                       (range == std::string::npos ? type.substr(colon) : ":" + type.substr(range));
    if (option->get_expected_max() == CLI::detail::expected_max_vector_size) {
        text += " ...";
    }
    if (option->get_required() && !option->check_lname("as")) {
        text += " " + get_label("REQUIRED");
    }
    if (is_short_) {
        return text;
    }
    for (const CLI::Option* other : option->get_excludes()) {
        text += " " + get_label("Excludes") + ": " + other->get_name();
    }
    return text;
}

std::string HelpPage::make_option_desc(const CLI::Option* option) const {
    const std::string& about = option->get_description();
    if (option->get_required() && option->check_lname("as")) {
        return context_.say("{0}; required if several have keys here",
                            "{0}；存有多家机构的密钥时必填", about);
    }
    const std::string value = option->get_default_str();
    // No word or number: nothing, an empty list, or a path, whose text tells it. Zero stands for something else.
    const bool tells = !value.empty() && value != "0" && std::isalnum(value.front()) != 0 &&
                       about.find(context_.say("default", "默认")) == std::string::npos;
    return tells ? context_.say("{0} (default {1})", "{0}（默认 {1}）", about, value) : about;
}

}  // namespace sanquan::cli
