#include "client/cli/network/installation.h"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <sstream>

#include "client/backup/losses.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/queries/node_status.h"
#include "client/lib/toml_text.h"
#include "client/seller/service_keys.h"
#include "client/support/patience.h"
#include "client/support/shell_word.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

constexpr auto kFirstBlockPatience = std::chrono::minutes(10);

// Adds the units that the script names to `units`.
Status hand_over(std::vector<std::string> arguments, std::vector<std::string>& units) {
    std::error_code ignored;
    const fs::path prefix = fs::read_symlink("/proc/self/exe", ignored).parent_path().parent_path();
    arguments.insert(arguments.begin(), (prefix / "lib/sanquan/hand-over").string());
    SANQUAN_TRY_ASSIGN(const std::string output, run_to_end(arguments));
    const std::string_view mark = "unit: ";
    std::istringstream lines(output);
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with(mark)) {
            units.push_back(line.substr(mark.size()));
        }
    }
    return {};
}

NetworkPlan agreed_plan(const JoinOptions& options) {
    return options.agreed.value_or(NetworkOptions()).plan.value_or(NetworkPlan());
}

Status wait_for_first_block(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    const auto has_begun = [&nodes] {
        return std::ranges::any_of(ask_nodes(nodes, std::chrono::seconds(2)),
                                   [](const NodeState& node) { return node.height > 0; });
    };
    if (!has_begun()) {
        context.warn(context.say(
            "The host waits for the first block, which needs more than two thirds of the "
            "validators. Ctrl-C stops, and the same command continues.",
            "代存服务正在等待首个区块，须有超过三分之二的验证节点启动。按 Ctrl-C "
            "可中止，再次执行同一命令即可继续。"));
    }
    const Poll poll(kFirstBlockPatience, std::chrono::milliseconds(200), std::chrono::seconds(5));
    while (!has_begun()) {
        if (!poll.again()) {
            return fail(Code::kTimeout,
                        context.say("the ledger has not begun; run this again once the other "
                                    "founders have started their nodes",
                                    "账本尚未出块；请在其他创始机构启动节点后重新执行本命令"));
        }
    }
    return {};
}

Status install_host(Context& context, const JoinOptions& options, const NetworkPlan& plan,
                    std::vector<std::string>& units) {
    context.profile_dir = options.directory;
    SANQUAN_TRY(wait_for_first_block(context));
    SANQUAN_TRY_ASSIGN(const auto service, seller::load_published_service(
                                               context, options.organisation, /*is_host=*/true));
    const std::string& alias =
        std::ranges::find(plan.organisations, options.organisation, &PlannedOrganisation::id)
            ->alias;
    const std::string folder = options.directory.string();
    // SECURITY: new keys revoke those of a published host, and an empty folder would replace its sellers' files.
    if (service.address.empty()) {
        SANQUAN_TRY(
            hand_over({"host-keys", folder, alias, plan.host.address, plan.portal.url}, units));
    } else if (!hand_over({"has-host", folder, alias}, units)) {
        return fail(Code::kServiceElsewhere,
                    context.say("the ledger names a host at {0}, whose folder is not on this "
                                "machine; if it was lost, run `sanquan restore` first",
                                "账本已登记 {0} 处的代存服务，但其目录不在本机；如已丢失，请先执行 "
                                "`sanquan restore`",
                                service.address));
    }
    return hand_over({"host", folder, alias, plan.host.quota}, units);
}

Status copy_founding_file(const fs::path& from, const fs::path& to) {
    std::error_code error;
    if (!fs::exists(from, error) || fs::equivalent(from, to, error)) {
        return {};
    }
    fs::create_directories(to.parent_path(), error);
    fs::copy_file(from, to, fs::copy_options::overwrite_existing, error);
    return backup::check_io(to, error);
}

}  // namespace

Status keep_backup_keys(const Context& context, const JoinOptions& options) {
    const NetworkPlan plan = agreed_plan(options);
    const auto own =
        std::ranges::find(plan.organisations, options.organisation, &PlannedOrganisation::id);
    const fs::path file = options.directory / backup::kRecipientsFile;
    if (std::error_code ignored;
        own == plan.organisations.end() || own->backup_keys.empty() || fs::exists(file, ignored)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto keys, backup::load_recipients(context, own->backup_keys));
    std::string text;
    for (const std::string& key : keys) {
        text += key + '\n';
        context.warn(context.say(
            "Check that this key is yours, because its holder can read your backups: {0}",
            "请确认以下公钥属于本机构，其私钥持有人可读取本机构的备份：{0}", key));
    }
    return replace_file(file, text);
}

Status keep_founding_files(const JoinOptions& options, const fs::path& plan_file) {
    const fs::path folder = options.directory / backup::kFoundingFolder;
    SANQUAN_TRY(copy_founding_file(plan_file, folder / "plan.toml"));
    std::vector<fs::path> shared{"genesis.bin", "client.toml"};
    for (const auto& node : nodes_of(options.from)) {
        shared.push_back(fs::path("nodes") / node / "node.toml");
    }
    for (const fs::path& name : shared) {
        SANQUAN_TRY(copy_founding_file(options.from / name, folder / "shared" / name));
    }
    const fs::path codes = backup::load_setting(plan_file, "codes");
    if (!codes.empty() && codes.is_relative() && *codes.lexically_normal().begin() != "..") {
        for (const char* name : {"sectors.csv", "regions.csv", "currencies.csv"}) {
            SANQUAN_TRY(
                copy_founding_file(plan_file.parent_path() / codes / name, folder / codes / name));
        }
    }
    return replace_file(
        folder / backup::kJoinedFile,
        fmt::format("organisation = {}\ndigest = {}\n", client::toml_quoted(options.organisation),
                    client::toml_quoted(options.digest)));
}

Status check_can_install(const Context& context) {
    if (std::vector<std::string> none; hand_over({"check"}, none)) {
        return {};
    }
    return fail(Code::kBadRequest,
                context.say("--install needs root, systemd, and the packages or the tarball's "
                            "install-units; see docs/operate/install.md",
                            "--install 须以 root 身份在运行 systemd 的机器上执行，且已安装软件包或"
                            "已运行压缩包中的 install-units；见 docs/operate/install.md"));
}

Result<std::vector<std::string>> install_services(Context& context, const JoinOptions& options) {
    const std::string folder = options.directory.string();
    const NetworkPlan plan = agreed_plan(options);
    std::vector<std::string> units;
    SANQUAN_TRY(hand_over({"nodes", folder}, units));
    SANQUAN_TRY(hand_over({"backups", folder}, units));
    if (plan.host.organisation == options.organisation) {
        SANQUAN_TRY(install_host(context, options, plan, units));
    }
    if (plan.portal.organisation == options.organisation) {
        SANQUAN_TRY(hand_over({"portal", folder}, units));
    }
    return units;
}

std::string planned_service_commands(const JoinOptions& options) {
    const NetworkPlan plan = agreed_plan(options);
    const std::string profile = flag_with("profile", options.directory.string());
    std::string text;
    if (plan.host.organisation == options.organisation) {
        text += fmt::format(
            "  sanquan serve prepare server --host{0}{1}{2} --as {3}\n"
            "  sanquan serve --host{4} --profile server --as {3}\n",
            flag_with("address", plan.host.address), flag_with("portal", plan.portal.url), profile,
            options.organisation, flag_with("quota", plan.host.quota));
    }
    if (plan.portal.organisation == options.organisation) {
        text += fmt::format("  sanquan console{}{}\n", profile,
                            flag_with("portal", (options.directory / "portal.toml").string()));
    }
    return text;
}

}  // namespace sanquan::cli
