#include "client/cli/shell/program.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cstdlib>
#include <iostream>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/cli/shell/command_tree.h"
#include "client/cli/shell/help_page.h"
#include "client/cli/shell/only_member.h"
#include "client/cli/shell/titles.h"
#include "client/cli/shell/typing_slips.h"
#include "client/lib/profile.h"

namespace sanquan::cli {
namespace {

constexpr std::string_view kProtocol =
    "1";  // /v1 of the API, "/v1" of the domains, format 1 of vouchers

constexpr const char* kExamples =
    "sanquan practice\n"
    "  sanquan sell rain.csv --title Rainfall --sector Tourism --price 500.00:CNY --term 90d "
    "--wait --as lake-weather\n"
    "  sanquan buy Rainfall -o bought.csv --as lake-ferry\n"
    "  sanquan status\n"
    "  sanquan org issue-money --as settlement-bank --to data-exchange --money 125.00:CNY "
    "--reference b-1\n"
    "  sanquan submit --example register_asset > ops.json\n"
    "  sanquan submit ops.json\n"
    "  sanquan explain KEY_REVOKED --lang zh";
constexpr const char* kExitCodes =
    "Every command has --help with an example. Exit codes: 0 success; 1 file, network or system "
    "error;\n"
    "2 invalid input; 3 refused by the ledger, or verification failed.\n";
constexpr const char* kExitCodesZh =
    "每个命令都有带示例的 --help。退出码：0 完成；1 文件、网络或本机故障；2 输入有误；3 "
    "被账本拒绝或验证未通过。\n";

std::string version_text(const Context& context) {
    if (context.json) {
        return boost::json::serialize(boost::json::object{
            {"version", version()}, {"build", build_id()}, {"protocol", kProtocol}});
    }
    return context.say("sanquan {0}  protocol {1}", "sanquan {0}  协议 {1}", build_id(), kProtocol);
}

// A practice network is found from the folder in which `sanquan practice` made it.
std::string default_profile() {
    if (const char* named = std::getenv("SANQUAN_PROFILE")) {
        return named;
    }
    std::error_code ignored;
    return !std::filesystem::exists("client.toml", ignored) &&
                   std::filesystem::exists("net/practice/settings.json", ignored)
               ? "net"
               : ".";
}

void add_global_flags(CLI::App& app, Context& context) {
    context.profile_dir = default_profile();
    app.set_help_flag("-h,--help",
                      context.say("Print examples and the common options", "显示示例和常用选项"));
    app.add_flag(
        "--json", context.json,
        context.say("One JSON object or line per result", "每个结果输出一个 JSON 对象或一行"));
    app.add_option_function<std::string>(
           "--lang", [&context](const std::string& value) { context.chinese = value == "zh"; },
           context.say("Output language: en or zh", "输出语言：en 或 zh"))
        ->check(CLI::IsMember({"en", "zh"}));
    app.add_option(
        "--profile", context.profile_dir,
        context.say("Folder with client.toml (default: $SANQUAN_PROFILE or the current folder)",
                    "client.toml 所在目录（默认 $SANQUAN_PROFILE 或当前目录）"));
    // CLI11 has no hook between reading a line and checking it, except an option whose callback always runs.
    // ORDER: --json and --profile are declared above, so their values are known by then.
    app.add_option_function<std::string>(
           "--node",
           [&app, &context](const std::string& name) {
               context.node = name;
               act_as_only_member(app, context);
           },
           context.say("Use only this node from the profile", "仅使用配置中的该节点"))
        ->force_callback();
    app.add_option_function<std::string>(
           "--zone",
           [&context](const std::string& value) {
               const auto zone = parse_zone(value);
               if (!zone) {
                   throw CLI::ValidationError("--zone", context.say("write +08:00, UTC or local",
                                                                    "请写作 +08:00、UTC 或 local"));
               }
               context.zone = *zone;
           },
           context.say("Time zone: an offset, UTC or local (default: $SANQUAN_ZONE or +08:00)",
                       "时区：时差、UTC 或 local（默认 $SANQUAN_ZONE 或北京时间 +08:00）"))
        ->envname("SANQUAN_ZONE");
    app.add_flag_callback(
        "--version", [&context] { throw CLI::CallForVersion(version_text(context), 0); },
        context.say("Version, build and protocol", "版本、构建与协议"));
}

// CLI11's own words of a help page.
void name_headings(CLI::App& app, const Context& context) {
    if (!context.chinese) {
        return;
    }
    for (const auto& [english, chinese] :
         {std::pair("Usage", "用法"), std::pair("OPTIONS", "选项"),
          std::pair("SUBCOMMAND", "子命令"), std::pair("SUBCOMMANDS", "子命令"),
          std::pair("REQUIRED", "必填"), std::pair("Positionals", "参数"),
          std::pair("TEXT", "文本"), std::pair("UINT", "整数"),
          std::pair("Excludes", "不可同用")}) {
        app.get_formatter()->label(english, chinese);
    }
    for (CLI::Option* option : app.get_options()) {
        option->group("选项");
    }
    for (CLI::App* sub : app.get_subcommands([](CLI::App*) { return true; })) {
        sub->group("子命令");
        name_headings(*sub, context);
    }
}

// The value of the last `flag` on the command line, before it is parsed; empty without one.
std::string typed_value(int argc, const char* const* argv, const std::string& flag) {
    std::string found;
    for (int i = 1; i < argc; ++i) {
        const std::string word = argv[i];
        if (word == flag && i + 1 < argc) {
            found = argv[i + 1];
        } else if (word.starts_with(flag + "=")) {
            found = word.substr(flag.size() + 1);
        }
    }
    return found;
}

// --lang, else the profile's `language`, else the environment: help is built in one language.
bool wants_chinese(int argc, const char* const* argv) {
    const std::string typed = typed_value(argc, argv, "--lang");
    if (typed == "en" || typed == "zh") {
        return typed == "zh";
    }
    std::string directory = typed_value(argc, argv, "--profile");
    if (directory.empty()) {
        directory = default_profile();
    }
    if (const auto profile = client::load_profile(directory);
        profile && !profile->language.empty()) {
        return profile->language == "zh";
    }
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        const char* value = std::getenv(name);
        if (value != nullptr && *value != '\0') {
            return std::string_view(value).starts_with("zh");
        }
    }
    return false;
}

int usage_error(const Context& context, CLI::App& app, const std::string& what, bool json) {
    if (json) {
        const CodeInfo& code = info(Code::kBadRequest);
        std::cout << boost::json::serialize(boost::json::object{
                         {"error", boost::json::object{{"code", code.text},
                                                       {"number", static_cast<std::uint32_t>(
                                                                      Code::kBadRequest)},
                                                       {"en", code.english},
                                                       {"zh", code.chinese},
                                                       {"detail", what}}}})
                  << std::endl;
        return static_cast<int>(ExitCode::kUsage);
    }
    const std::string words = command_path(chosen_command(app));
    const std::string path = words.empty() ? "sanquan" : "sanquan " + words;
    std::cerr << context.say("{0}\n  next: {1} --help\n", "{0}\n  下一步：{1} --help\n", what,
                             path);
    return static_cast<int>(ExitCode::kUsage);
}

int parse_and_run(CLI::App& app, Context& context, int argc, const char* const* argv) {
    const bool json = std::any_of(
        argv, argv + argc, [](const char* word) { return std::string_view(word) == "--json"; });
    try {
        app.parse(argc, argv);
    } catch (const CLI::Success& wanted) {  // --help, --version
        return app.exit(wanted);
    } catch (const CLI::RuntimeError& reported) {
        return reported.get_exit_code();
    } catch (const MemberNeeded& error) {
        return usage_error(context, app, error.what(), json);
    } catch (const CLI::ParseError& error) {
        const std::string unknown = unknown_command(context, app, argc, argv);
        const std::string said = context.chinese ? chinese_usage(error) : error.what();
        return usage_error(context, app, unknown.empty() ? said : unknown, json);
    }
    if (context.exit != ExitCode::kOk && !json) {
        point_out_unknown_member(app, context);
    }
    return static_cast<int>(context.exit);
}

}  // namespace

std::unique_ptr<Subcommand> add_commands(CLI::App& parser, Context& context,
                                         std::span<const char* const> line) {
    if (std::ranges::count(line, std::string_view("completion")) != 0) {
        line = {};  // its script lists the options of all commands
    }
    parser.formatter(std::make_shared<HelpPage>(context));
    parser.option_defaults()->always_capture_default();  // the help page says them
    add_global_flags(parser, context);
    parser.footer(example_footer(context, kExamples) + context.say(kExitCodes, kExitCodesZh));
    parser.require_subcommand(1);
    parser.fallthrough();
    auto root = std::make_unique<Subcommand>(parser, context.chinese, line);
    Subcommand& app = *root;
    add_all_commands(app, context);
    add_completion_command(parser, app, context);
    // Declared last, so that the commands do not each copy it. It reaches them as the other global flags do.
    parser.set_help_all_flag("--help-all",
                             context.say("Print a command's full page", "显示命令的完整帮助"));
    offer_titles(parser, context);
    parser.parse_complete_callback([&parser, &context] {
        warn_of_minor_units(context, chosen_command(parser));
        if (const Status replaced = replace_titles(parser, context); !replaced) {
            report(context, replaced.error());
            throw CLI::RuntimeError(static_cast<int>(context.exit));
        }
    });
    name_headings(parser, context);
    return root;
}

int run_program(int argc, const char* const* argv) {
    Context context;
    context.chinese = wants_chinese(argc, argv);
    CLI::App app(
        context.say("sanquan 三权: a ledger for exchanging data", "sanquan 三权：数据交换账本"),
        "sanquan");
    context.colour = ::isatty(STDOUT_FILENO) == 1 && std::getenv("NO_COLOR") == nullptr;
    if (winsize size{}; ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0) {
        context.columns = size.ws_col;
    }
    try {
        const auto commands = add_commands(app, context, {argv, argv + argc});
        if (argc <= 1) {
            std::cout << app.help();
            return static_cast<int>(ExitCode::kUsage);
        }
        return parse_and_run(app, context, argc, argv);
    } catch (const std::exception& error) {
        report(context, {Code::kInternal, error.what()});
        return static_cast<int>(ExitCode::kFailed);
    }
}

}  // namespace sanquan::cli
