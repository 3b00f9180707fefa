// The pages of `--help`: examples first, and then only what most people need. `--help-all` has the rest.
#include <algorithm>
#include <sstream>
#include <utility>

#include "client/cli/shell/command_tree.h"
#include "client/cli/shell/help_page.h"
#include "client/cli/shell/program.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kShortExamplesMax = 3;
// A command with no more options than this shows them all.
constexpr std::size_t kFewOptions = 8;

// Many commands share these, and few people need them.
constexpr const char* kRareOptions =
    "help cursor patience device algorithm tls-device tls-key vote-key delivery-key";

// What longer commands show beside the options that they require or that their first examples use.
constexpr std::pair<std::string_view, const char*> kCommonOptions[] = {
    {"approve", "wait yes refuse reason evidence"},
    {"asset revise", "title-zh title-en description-zh description-en"},
    {"asset search", "sector owner counts all"},
    {"attest", "of set file until"},
    {"buy", "purpose max-price inspect complain yes"},
    {"call", "limit data out yes"},
    {"deals", "day from to party asset"},
    {"fetch", "out as edition follow check max-price yes"},
    {"journal", "day from to party asset kind"},
    {"network create", "validators kind strict policy plan host base-port"},
    {"practice", "offices validators company dir"},
    {"publish", "replaces date note yes"},
    {"refusals", "day from to party code"},
    {"renew", "plan max-price out yes"},
    {"report alerts", "day from to rule party"},
    {"provide",
     "open on-application conditions share-with title sector table host wait list withdraw"},
    {"sell", "title description sector price term updates api host wait yes"},
    {"serve", "address listen"},
    {"statement", "day from to"},
    {"submit", "example jsonl wait"},
    {"trades", "day from to party asset"},
    {"watch", "waiting orders payments alerts webhook mail-to"},
};

bool lists_word(std::string words, const std::string& word) {
    std::ranges::replace(words, '\n', ' ');
    return (' ' + words + ' ').find(' ' + word + ' ') != std::string::npos;
}

struct ShortFooter {
    std::string examples;  // with their heading
    std::string notes;
};

ShortFooter shorten_footer(const Context& context, const std::string& footer) {
    const std::string heading = example_footer(context, "");
    ShortFooter parts;
    std::size_t commands = 0;
    bool is_example = false;
    std::istringstream lines(footer);
    for (std::string line; std::getline(lines, line);) {
        line += '\n';
        is_example = heading.starts_with(line) || (is_example && line.starts_with(' '));
        if (is_example) {
            commands += line.starts_with("  sanquan ") ? 1U : 0U;
            parts.examples += commands <= kShortExamplesMax ? line : "";
        } else if (line.size() > 1) {
            parts.notes += line;
        }
    }
    return parts;
}

std::vector<const CLI::Option*> common_options(const CLI::App& command,
                                               const std::string& examples) {
    std::string common = "as csv dry-run ";
    for (const auto& [path, names] : kCommonOptions) {
        common += path == command_path(command) ? names : "";
    }
    const auto is_common = [&](const CLI::Option* option) {
        const std::string& name = option->get_single_name();
        return option->get_required() || lists_word(common, name) ||
               lists_word(examples, "--" + name) ||
               (!option->get_snames().empty() &&
                lists_word(examples, '-' + option->get_snames().front()));
    };
    auto options = command.get_options([&](const CLI::Option* option) {
        return option->nonpositional() &&
               (is_common(option) || !lists_word(kRareOptions, option->get_single_name()));
    });
    if (options.size() > kFewOptions) {
        std::erase_if(options, std::not_fn(is_common));
    }
    return options;
}

}  // namespace

std::string HelpPage::make_first_page(const CLI::App* root) const {
    std::string text =
        make_description(root) + '\n' + shorten_footer(context_, root->get_footer()).examples;
    for (const CommandGroup& group : first_page_groups()) {
        text += context_.say("\n{0}:\n", "\n{1}：\n", group.english, group.chinese);
        for (const char* name : group.commands) {
            text +=
                fmt::format("  {:<11}{}\n", name, root->get_subcommand(name)->get_description());
        }
    }
    return text +
           context_.say(
               "\nOffices, banks, accountants, data stewards, node operators and developers: "
               "sanquan --help-all\n"
               "Every command takes --help, --help-all, --json, --lang en|zh and --profile "
               "FOLDER.\n",
               "\n主管部门、银行、财务人员、数据管理员、节点运维人员和开发者的命令：sanquan "
               "--help-all\n"
               "每个命令均可使用 --help、--help-all、--json、--lang en|zh 和 --profile 目录。\n");
}

std::string HelpPage::make_short_page(const CLI::App* command, const std::string& name) const {
    const ShortFooter footer = shorten_footer(context_, command->get_footer());
    const auto options = common_options(*command, footer.examples);
    std::string text = make_description(command) + '\n' + footer.examples + '\n' +
                       make_usage(command, name) + make_positionals(command);
    if (!options.empty()) {
        text += make_group(context_.say("Common options", "常用选项"), /*is_positional=*/false,
                           options);
    }
    text += make_subcommands(command, CLI::AppFormatMode::Normal) + '\n' + footer.notes;
    return text + context_.say("All options and examples: {0} --help-all\n",
                               "全部选项和示例：{0} --help-all\n", name);
}

}  // namespace sanquan::cli
