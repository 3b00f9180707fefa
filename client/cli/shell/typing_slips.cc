#include "client/cli/shell/typing_slips.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <iostream>
#include <map>
#include <numeric>
#include <string_view>
#include <vector>

#include "client/cli/shell/command_tree.h"
#include "client/support/directory.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kSuggestionsMax = 4;
constexpr std::size_t kTyposMax = 2;

struct CommandSynonyms {
    const char* command;
    std::string_view words;  // each between spaces
};

constexpr auto kCommandSynonyms = std::to_array<CommandSynonyms>({
    {"delist", " unlist unsell unpublish remove delete withdraw 下架 "},
    {"market search", " list products product listings shop find 产品 搜索 "},
    {"asset list", " list products product datasets 产品 "},
    {"statement", " balance money income 余额 对账单 "},
    {"deals", " orders sales income 订单 交易 "},
    {"holdings", " licences licenses purchases 许可 "},
    {"waiting", " inbox tasks todo 待办 "},
    {"trace", " customers buyers 客户 "},
    {"sell", " price reprice relist 出售 上架 "},
    {"buy", " purchase subscribe 购买 "},
    {"fetch", " download 下载 "},
    {"--help", " help 帮助 "},
    {"--version", " version 版本 "},
});

std::size_t edit_distance(std::string_view left, std::string_view right) {
    std::vector<std::size_t> row(right.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (std::size_t i = 0; i < left.size(); ++i) {
        std::size_t diagonal = row[0];
        row[0] = i + 1;
        for (std::size_t j = 0; j < right.size(); ++j) {
            const std::size_t changed = diagonal + (left[i] == right[j] ? 0 : 1);
            diagonal = row[j + 1];
            row[j + 1] = std::min({changed, row[j] + 1, diagonal + 1});
        }
    }
    return row.back();
}

bool takes_value(const CLI::App* app, const std::string& flag) {
    for (; app != nullptr; app = app->get_parent()) {
        if (const auto* option = app->get_option_no_throw(flag)) {
            return option->get_items_expected_max() > 0;
        }
    }
    return false;
}

// The commands that fit best. With as many typos, a command of `group` comes before those one level down.
std::vector<std::string> likely_commands(const CLI::App& group, const std::string& word) {
    std::map<std::size_t, std::vector<std::string>> by_distance;
    const auto consider = [&](const CLI::App& command, std::size_t depth) {
        const std::string& name = command.get_name();
        const std::size_t typos = edit_distance(word, name);
        if (typos + depth <= kTyposMax || (word.size() > kTyposMax && name.starts_with(word))) {
            by_distance[(2 * std::min(typos, kTyposMax)) + depth].push_back(command_path(command));
        }
    };
    for (const CommandSynonyms& row : kCommandSynonyms) {
        if (group.get_parent() == nullptr &&
            row.words.find(fmt::format(" {} ", word)) != std::string_view::npos) {
            by_distance[1].emplace_back(row.command);
        }
    }
    for (const CLI::App* command : group.get_subcommands({})) {
        consider(*command, 0);
        for (const CLI::App* inner : command->get_subcommands({})) {
            consider(*inner, 1);
        }
    }
    if (const CLI::App* parent = group.get_parent()) {
        for (const CLI::App* command : parent->get_subcommands({})) {
            if (command->get_name() == word) {
                consider(*command, 2);
            }
        }
    }
    return by_distance.empty() ? std::vector<std::string>() : by_distance.begin()->second;
}

std::string command_advice(const Context& context, const CLI::App& group, const std::string& word) {
    const auto likely = likely_commands(group, CLI::detail::to_lower(word));
    std::string names;
    for (std::size_t i = 0; i < std::min(likely.size(), kSuggestionsMax); ++i) {
        names +=
            fmt::format("{}`sanquan {}`", i == 0 ? "" : context.say(" or ", " 或 "), likely[i]);
    }
    if (!names.empty()) {
        return context.say("did you mean {0}?", "是否想用 {0}？", names);
    }
    if (group.get_parent() == nullptr) {
        return context.say("`sanquan --help-all` lists all commands",
                           "全部命令见 `sanquan --help-all`");
    }
    for (const CLI::App* command : group.get_subcommands({})) {
        names.append(names.empty() ? "" : ", ").append(command->get_name());
    }
    return context.say("available commands: {0}", "可用命令：{0}", names);
}

}  // namespace

std::string unknown_command(const Context& context, const CLI::App& root, int argc,
                            const char* const* argv) {
    const CLI::App* app = &root;
    std::string path = "sanquan";
    for (int i = 1; i < argc; ++i) {
        const std::string word = argv[i];
        if (word.starts_with("-")) {
            i += word.find('=') == std::string::npos && takes_value(app, word) ? 1 : 0;
            continue;
        }
        const auto all = app->get_subcommands({});
        if (all.empty()) {
            return {};
        }
        const auto chosen = std::ranges::find(all, word, &CLI::App::get_name);
        if (chosen == all.end()) {
            return context.say("unknown command '{0}' for `{1}`; {2}",
                               "'{0}' 不是 `{1}` 的命令；{2}", visible(word), path,
                               command_advice(context, *app, word));
        }
        app = *chosen;
        path.append(" ").append(word);
    }
    return {};
}

void warn_of_minor_units(const Context& context, const CLI::App& command) {
    constexpr std::size_t kColonAndCode = 4;
    for (const CLI::Option* option : command.get_options()) {
        for (const std::string& value : option->results()) {
            const std::string number = value.substr(0, value.find_first_not_of("0123456789"));
            if (context.json || number.find_first_not_of('0') == std::string::npos ||
                value.size() != number.size() + kColonAndCode || value[number.size()] != ':') {
                continue;
            }
            const std::string currency = value.substr(number.size() + 1);
            if (const unsigned decimals = context.directory().exponent(currency).value_or(0);
                decimals > 0) {
                std::cerr << context.say(
                    "Warning: {0} {1} counts minor units, so it means {2}. For whole units, write "
                    "{3}.00:{4}.\n",
                    "警告：{0} {1} 以最小货币单位（如“分”）计，即 {2}。如非本意，请写作 "
                    "{3}.00:{4}。\n",
                    option->get_name(), value, context.directory().money(number, currency), number,
                    currency);
            }
        }
    }
}

}  // namespace sanquan::cli
