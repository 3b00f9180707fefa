// `sanquan network keys | assemble | join`: a network whose organisations each have a machine of
// their own.
#include <fmt/core.h>

#include <boost/json/array.hpp>
#include <iostream>

#include "client/cli/founding/network_join.h"
#include "client/cli/founding/network_parts.h"
#include "client/cli/founding/plan_parameters.h"
#include "client/cli/founding/suite_choice.h"
#include "client/cli/network/commands.h"
#include "client/cli/network/installation.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/queries/node_register.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/command.h"
#include "ledger/model/suite.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {
namespace {

struct KeysFlags {
    PartOptions part;
    fs::path plan;
    fs::path from;      // folder of the running network
    std::string chain;  // or its genesis digest
};

// The chain that the new node joins; none while the network is being made.
Result<std::optional<Chain>> running_chain(const KeysFlags& flags) {
    if (!flags.from.empty()) {
        SANQUAN_TRY_ASSIGN(const auto profile, client::load_profile(flags.from));
        return std::optional(profile.chain);
    }
    if (flags.chain.empty()) {
        return std::optional<Chain>();
    }
    Chain chain;
    SANQUAN_TRY_ASSIGN(const Bytes id, from_hex(flags.chain));
    SANQUAN_TRY_ASSIGN(chain.id, ChainId::from_bytes(id));
    return std::optional(chain);
}

// An organisation's nodes need no command each if the plan has all their addresses. Otherwise it is empty.
std::vector<std::string> nodes_made_together(const NetworkPlan& plan, const PartOptions& part) {
    if (!part.node.empty() || !part.keys.signing_key.empty() || !part.keys.tls_key.empty()) {
        return {};
    }
    std::vector<std::string> names;
    for (const PlannedNode& node : plan.nodes) {
        if (node.organisation != plan.id_of(part.organisation)) {
            continue;
        }
        if (node.host.empty()) {
            return {};
        }
        names.push_back(node.name);
    }
    return names;
}

Status make_parts(const Context& context, const NetworkPlan& plan, const PartOptions& common,
                  const std::vector<std::string>& nodes) {
    boost::json::array files;
    std::string text =
        context.say("Send these to whoever assembles genesis; they hold no secret:\n",
                    "请将下列文件交给汇总创世文件的一方；其中不含机密：\n");
    for (const std::string& node : nodes) {
        PartOptions part = common;
        part.node = node;
        SANQUAN_TRY(follow_plan(plan, part));
        const fs::path file = part.directory / (node + ".part.json");
        if (std::error_code ignored; !fs::exists(file, ignored)) {
            SANQUAN_TRY(create_part(part));
        }
        files.emplace_back(file.string());
        text += fmt::format("  {}\n", file.string());
    }
    show(context, {{"parts", std::move(files)}}, text);
    return {};
}

Status make_part(Context& context, KeysFlags& flags) {
    SANQUAN_TRY_ASSIGN(flags.part.chain, running_chain(flags));
    if (flags.part.audit && !flags.part.chain) {
        return fail(Code::kBadRequest, "--audit requires --from or --chain");
    }
    if (!flags.from.empty()) {
        flags.part.suite = flags.part.chain.value_or(Chain()).suite;
    }
    if (!flags.plan.empty()) {
        SANQUAN_TRY_ASSIGN(const auto agreed, load_plan(flags.plan));
        flags.part.suite = agreed.suite;
        SANQUAN_TRY_ASSIGN(const auto plan, plan_of(agreed));
        std::cerr << (context.json ? "" : parameters_text(context, agreed));
        if (const auto nodes = nodes_made_together(plan, flags.part); nodes.size() > 1) {
            return make_parts(context, plan, flags.part, nodes);
        }
        SANQUAN_TRY(follow_plan(plan, flags.part));
    }
    SANQUAN_TRY_ASSIGN(const auto file, create_part(flags.part));
    show(context, {{"part", file.string()}},
         flags.part.chain
             ? context.say("{0}  send it to a member of the leading group, who proposes the node:\n"
                           "  sanquan node admit --part FILE --as MEMBER --reason WHY\n"
                           "It holds no secret.\n",
                           "{0}  请交给领导小组成员，由其提案准入该节点：\n"
                           "  sanquan node admit --part 文件 --as 成员 --reason 原因\n"
                           "文件不含机密。\n",
                           file.string())
             : context.say("{0}  send it to whoever assembles genesis; it holds no secret\n",
                           "{0}  请交给汇总创世文件的一方；不含机密\n", file.string()));
    return {};
}

struct AssembleFlags {
    NetworkOptions options;
    fs::path plan;
    std::string kind = "production";
    std::string hash = "sha256";
    std::vector<fs::path> parts;
};

Status assemble(Context& context, AssembleFlags& flags) {
    flags.options.demo = flags.kind == "demo";
    flags.options.sm3 = flags.hash == "sm3";
    if (flags.options.network_name.empty()) {
        flags.options.network_name = flags.options.demo ? "demo" : "sanquan";
    }
    SANQUAN_TRY(apply_plan(flags.plan, flags.options));
    std::string agreed;
    if (!flags.plan.empty()) {
        agreed = " --plan " + flags.plan.filename().string();
    } else if (flags.options.validators != JoinOptions().validators) {
        agreed = " --validators " + std::to_string(flags.options.validators);
    }
    SANQUAN_TRY_ASSIGN(const auto profile, assemble_network(flags.options, flags.parts));
    const std::string directory = flags.options.directory.string();
    const std::string digest = profile.chain.id.hex();
    show(context, {{"directory", directory}, {"chain_id", digest}},
         context.say("Genesis digest: {0}\n"
                     "Each organisation confirms it over a separate channel, then runs:\n",
                     "创世摘要：{0}\n各机构经另一渠道核对后执行：\n", digest) +
             fmt::format(
                 "  sanquan network join --dir MINE --from {} --organisation ID --digest {}{}\n",
                 directory, digest, agreed));
    return {};
}

std::string kind_text(ChainProfile kind) {
    return kind == ChainProfile::kDemo ? "demo" : "production";
}

// What is left to do after joining: a node that genesis does not list waits for the leading group.
std::string next_steps(const Context& context, const JoinOptions& options, const Joined& joined,
                       const std::vector<std::string>& units) {
    const std::string directory = options.directory.string();
    std::string text = context.say(
        "Network {0}, kind {1}, region {2}, validators: {3}; approvals that the leading group "
        "needs: {4}\n",
        "网络 {0}，类型 {1}，地区 {2}，验证节点数 {3}；领导小组通过提案所需同意数：{4}\n",
        joined.network, kind_text(joined.kind), joined.region, joined.validators,
        joined.leading_group_quorum);
    text += context.say("Rules version at genesis: {0}{1}{2}\n", "初始规则版本：{0}{1}{2}\n",
                        joined.rules,
                        std::string(joined.strict ? " --strict" : "") +
                            (joined.suite == Suite::kSm ? " --suite sm" : ""),
                        joined.policy.empty() ? "" : " --policy " + joined.policy);
    if (!joined.founder) {
        text += context.say(
            "{0} is not a founder, so nothing was signed. If it should be one, check "
            "--organisation; otherwise an authority must have registered it (sanquan org "
            "register)\n",
            "{0} 不是创始机构，因此未签署。若应为创始机构，请核对 --organisation；"
            "否则须已由主管部门登记（sanquan org register）\n",
            options.organisation);
    }
    if (joined.signature) {
        text += context.say("{0}  send it to the others\n", "{0}  请交给其他各方\n",
                            joined.signature->string());
    }
    if (!joined.foreign_node.empty()) {
        text += context.say(
            "not signed: genesis lists the organisation's node {0}, whose part is not in {1}. If "
            "it was made here, copy its .part.json back and run this again\n",
            "未签署：创世文件列出本机构的节点 {0}，而其公开部分不在 {1}。"
            "若其密钥在本机生成，请将其 .part.json 复制回来后重新执行\n",
            joined.foreign_node, directory);
    }
    for (const auto& node : joined.nodes) {
        if (!node.in_genesis) {
            text += context.say(
                "{0}: this node is not in genesis, so it must be admitted before it can connect. "
                "If that has not happened yet:\n"
                "  sanquan node admit --part {1} …   (a member of the leading group)\n",
                "{0}：创世文件未列出该节点，须经账本准入后其他节点才允许其连接。如尚未准入：\n"
                "  sanquan node admit --part {1} …   （由领导小组成员执行）\n",
                node.name, (options.directory / (node.name + ".part.json")).string());
        }
    }
    for (const std::string& unit : units) {
        text += context.say("systemd runs {0}\n", "已由 systemd 运行：{0}\n", unit);
    }
    text += context.say("Next:\n", "下一步：\n");
    return text +
           (nodes_of(options.directory).empty()
                ? "  export SANQUAN_PROFILE=" + directory + '\n'
                : "  sanquan network start --dir " + directory + '\n') +
           (units.empty() ? planned_service_commands(options) : "");
}

// Whether the ledger goes on and lets the node vote, which has no directory here: it never ran, or its disk was lost.
bool may_have_voted(const fs::path& directory, const std::string& name) {
    const auto profile = client::load_profile(directory);
    const auto states = profile ? ask_nodes(profile->nodes, std::chrono::milliseconds(2'000))
                                : std::vector<NodeState>();
    for (const auto& state : states) {
        if (!state.answered || state.height == 0) {
            continue;
        }
        client::LedgerClient ledger(profile->chain, {state.address});
        // SECURITY: proven to be this very ledger, on which a quorum has voted. At one member's word, or that of a
        // trial's node that still runs with the same keys, all founders would abstain, and the ledger never begin.
        const auto checkpoint = ledger.get_file("/v1/proofs/checkpoint");
        if (!checkpoint || !verify_voucher(profile->chain.id, *checkpoint)) {
            continue;
        }
        const auto all = read_node_register(ledger);
        const auto* node = all ? all->find(name) : nullptr;
        if (node != nullptr && (node->validator_now || node->validator_next)) {
            return true;
        }
    }
    return false;
}

Status join(Context& context, JoinOptions options, const fs::path& plan_file, bool installs) {
    SANQUAN_TRY(installs ? check_can_install(context) : Status());
    if (!plan_file.empty()) {
        SANQUAN_TRY_ASSIGN(const auto agreed, load_plan(plan_file));
        SANQUAN_TRY_ASSIGN(const auto plan, plan_of(agreed));
        std::cerr << (context.json ? "" : parameters_text(context, agreed));
        options.agreed = agreed;
        options.organisation = plan.id_of(options.organisation);
    }
    SANQUAN_TRY_ASSIGN(const auto joined, join_network(options));
    boost::json::array nodes;
    for (auto node = joined.nodes.begin(); node != joined.nodes.end(); ++node) {
        // SECURITY: with a fresh log it could vote a second time. One that never ran abstains a moment for nothing.
        const bool after_loss = node->validator && may_have_voted(options.directory, node->name);
        if (after_loss) {
            std::cerr << context.say(
                "{0}: this node is already a validator. It starts as if it had lost its disk, "
                "and votes once it cannot contradict an earlier vote\n",
                "{0}：账本已将其列为投票节点。按磁盘丢失后的方式启动，"
                "确认不会与此前的投票矛盾后再投票\n",
                node->name);
        }
        const Status made = initialise_node(options.directory, node->name,
                                            after_loss                             ? "--after-loss"
                                            : node->validator && !node->in_genesis ? "--joining"
                                                                                   : "");
        if (!made) {
            // Without their configuration the nodes that are left join anew with the next call.
            for (; node != joined.nodes.end(); ++node) {
                fs::remove(options.directory / "nodes" / node->name / "node.toml");
            }
            return made;
        }
        nodes.push_back({{"name", node->name}, {"in_genesis", node->in_genesis}});
    }
    SANQUAN_TRY(keep_backup_keys(context, options));
    std::vector<std::string> units;
    if (installs) {
        SANQUAN_TRY(plan_file.empty() ? Status() : keep_founding_files(options, plan_file));
        SANQUAN_TRY_ASSIGN(units, install_services(context, options));
    }
    show(context,
         {{"network", joined.network},
          {"kind", kind_text(joined.kind)},
          {"region", joined.region},
          {"rules", joined.rules},
          {"strict", joined.strict},
          {"suite", name(joined.suite)},
          {"founder", joined.founder},
          {"policy", joined.policy},
          {"parameters", parameters_json(options.agreed.value_or(NetworkOptions()))},
          {"validators", joined.validators},
          {"leading_group_quorum", joined.leading_group_quorum},
          {"signature", joined.signature ? joined.signature->string() : std::string()},
          {"foreign_node", joined.foreign_node},
          {"units", boost::json::array(units.begin(), units.end())},
          {"nodes", std::move(nodes)}},
         next_steps(context, options, joined, units));
    return {};
}

struct SignatureFlags {
    fs::path directory;
    std::vector<fs::path> files;
};

Status check_signatures(Context& context, const SignatureFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto missing, missing_signatures(flags.directory, flags.files));
    boost::json::array list;
    std::string text =
        context.say("{0} signatures are valid\n", "{0} 个签名有效\n", flags.files.size());
    for (const auto& organisation : missing) {
        list.push_back(boost::json::string(organisation));
        text += context.say("  missing: {0}\n", "  缺少：{0}\n", organisation);
    }
    if (!missing.empty()) {
        context.exit = ExitCode::kRefused;
    }
    show(context, {{"complete", missing.empty()}, {"missing", std::move(list)}}, text);
    return {};
}

std::string keys_footer(const Context& context) {
    return example_footer(
               context,
               "sanquan network keys --dir mine --organisation X-DATA-EXCHANGE \\\n"
               "    --node data-exchange --host exchange.example.org --peer-port 20000 "
               "--client-port 20001\n"
               "  sanquan network keys --dir mine --organisation X-SETTLEMENT-BANK \\\n"
               "    --device 'pkcs11:token=bank?pin-source=/etc/sanquan/pin'\n"
               "  sanquan network keys --dir mine --organisation X-DATA-EXCHANGE --from shared \\\n"
               "    --node newcomer --host new.example.org --peer-port 20000 --client-port 20001") +
           context.say(
               "To found a network: docs/operate/create-a-network.md, \"On several machines\".\n"
               "To join a running one: docs/operate/add-a-node.md.\n",
               "创建网络：见 docs/operate/create-a-network.md 的“On several machines”一节。\n"
               "加入运行中的网络：见 docs/operate/add-a-node.md。\n");
}

void add_keys(Subcommand& network, Context& context) {
    const auto flags = std::make_shared<KeysFlags>();
    PartOptions& part = flags->part;
    auto* keys = network.add_command(
        "keys",
        "Generate one organisation's keys and public part, for a multi-machine network or to join "
        "a running one",
        "生成一个机构的密钥与公开部分：用于多机网络，或用于加入运行中网络的节点");
    keys->add_options({
        {"--dir", &part.directory, "Folder on this machine", "本机目录", mandatory()},
        {"--organisation", &part.organisation, "Organisation id, such as X-DATA-EXCHANGE",
         "机构编号，如 X-DATA-EXCHANGE", mandatory()},
        {"--node", &part.node, "Name of its node, such as data-exchange",
         "节点名称，如 data-exchange"},
        {"--host", &part.host, "Name or address at which the others reach this machine",
         "其他各方访问本机的域名或地址"},
        {"--peer-port", &part.peer_port, "Port for the other nodes", "供其他节点连接的端口"},
        {"--client-port", &part.client_port, "Port of the HTTP API", "HTTP 接口端口"},
        {"--from", &flags->from, "To join a running network: its folder, with client.toml",
         "加入运行中的网络时：其目录（含 client.toml）"},
        {"--chain", &flags->chain,
         "To join a running network: its genesis digest, instead of --from",
         "同上，直接给出创世摘要", not_with("--from")},
        {"--audit", &part.audit, "With --from or --chain: a node that never votes",
         "与 --from 或 --chain 同用：从不投票的节点"},
    });
    add_plan_option(*keys, context, flags->plan);
    keys->get_option("--plan")->excludes("--from")->excludes("--chain");
    add_suite_option(*keys, context, part.suite);
    keys->get_option("--suite")->excludes("--from")->excludes("--plan");
    add_device_options(*keys, context, part.keys);
    add_organisation_key_option(*keys, context, part.keys);
    add_server_key_options(*keys, context, part.keys, "--vote-key");
    keys->footer(keys_footer(context));
    on_call(keys, context, [&context, flags] { return make_part(context, *flags); });
}

void add_assemble(Subcommand& network, Context& context) {
    const auto assembly = std::make_shared<AssembleFlags>();
    auto* assembler = network.add_command(
        "assemble", "Assemble genesis from the parts of all organisations",
        "由各机构的公开部分汇总创世文件",
        "sanquan network assemble --dir shared --validators 4 --strict parts/*.part.json");
    assembler->add_options({
        {"--dir", &assembly->options.directory, "Output folder", "输出目录", mandatory()},
        {"parts", &assembly->parts, "The part files", "各公开部分文件", mandatory()},
        {"--validators", &assembly->options.validators, "Number of validators", "验证节点数"},
        {"--kind", &assembly->kind, "Kind of network", "网络类型",
         one_of_words({"demo", "production"})},
        {"--rules", &assembly->options.rules, "Rules version to start with", "初始规则版本",
         from_to(kFirstRules, kNewestRules)},
        {"--strict", &assembly->options.strict, kStrictHelp, kStrictHelpZh},
        {"--policy", &assembly->options.policy, kPolicyHelp, kPolicyHelpZh,
         one_of_words({"yunnan"})},
        {"--hash", &assembly->hash, "Hash of blocks and state alone; see --suite",
         "仅用于区块和状态的哈希算法；另见 --suite", one_of_words({"sha256", "sm3"})},
    });
    add_suite_option(*assembler, context, assembly->options.suite);
    assembler->add_options({
        {"--name", &assembly->options.network_name, "Name of the network in genesis",
         "创世文件中的网络名称"},
        {"--region", &assembly->options.region,
         "Region of the organisations (GB/T 2260); an asset takes its registrant's region",
         "各机构所在地区（GB/T 2260）；资产登记于登记机构所在地区"},
        {"--codes", &assembly->options.codes, "Folder of code lists", "代码表目录"},
    });
    add_plan_option(*assembler, context, assembly->plan);
    on_call(assembler, context, [&context, assembly] { return assemble(context, *assembly); });
}

void add_join(Subcommand& network, Context& context) {
    const auto joining = std::make_shared<JoinOptions>();
    const auto installs = std::make_shared<bool>(false);
    auto* joiner =
        network.add_command("join",
                            "Join a network: check genesis against its digest and your keys, then "
                            "configure and initialise your node",
                            "加入网络：按摘要与本方密钥核对创世文件，配置并初始化本方节点",
                            "sanquan network join --dir mine --from shared --organisation "
                            "X-DATA-EXCHANGE --digest d9d9…");
    joiner->add_options({
        {"--dir", &joining->directory, "Folder with this organisation's keys", "本机构密钥所在目录",
         mandatory()},
        {"--from", &joining->from, "The assembled folder, or that of a running network",
         "汇总后的目录，或运行中网络的目录", mandatory()},
        {"--organisation", &joining->organisation, "Organisation id", "机构编号", mandatory()},
        {"--digest", &joining->digest, "Genesis digest, obtained over a separate channel",
         "经另一渠道得到的创世摘要", mandatory()},
        {"--listen", &joining->listen,
         "IP address that your node binds to (default: its --host, or 0.0.0.0 if that is a name)",
         "本方节点绑定的 IP 地址（默认同其 --host；--host 为域名时为 0.0.0.0）"},
        {"--codes", &joining->codes,
         "Folder of code lists, if genesis was assembled with one (default: built in)",
         "代码表目录，仅当创世文件以其汇总时给出（默认内置）"},
        {"--validators", &joining->validators, "Number of validators that the members agreed on",
         "各方约定的验证节点数"},
        {"--install", installs.get(),
         "As root: run your nodes, your planned portal and host, and daily backups under systemd",
         "以 root 身份执行：由 systemd 运行本方节点、方案中本方的门户和代存服务，并每日备份"},
        {"--only-configure", &joining->only_configure,
         "Skip signing, if you have already signed or have replaced the key listed in genesis",
         "不签署：已经签署，或创世文件中的密钥此后已更换"},
    });
    const auto plan = std::make_shared<fs::path>();
    add_plan_option(*joiner, context, *plan);
    on_call(joiner, context, [&context, joining, plan, installs] {
        return join(context, *joining, *plan, *installs);
    });
}

void add_signature_check(Subcommand& network, Context& context) {
    const auto signatures = std::make_shared<SignatureFlags>();
    auto* checker = network.add_command(
        "signatures", "Check which organisations have signed the genesis digest",
        "检查哪些机构已签署创世摘要",
        "sanquan network signatures --dir mine signatures/*.signature.json");
    checker->add_options({
        {"--dir", &signatures->directory, "Folder with genesis.bin", "genesis.bin 所在目录",
         mandatory()},
        {"files", &signatures->files, "The signature files", "签名文件", mandatory()},
    });
    on_call(checker, context,
            [&context, signatures] { return check_signatures(context, *signatures); });
}

}  // namespace

void add_network_part_commands(Subcommand& network, Context& context) {
    add_keys(network, context);
    add_assemble(network, context);
    add_join(network, context);
    add_signature_check(network, context);
}

}  // namespace sanquan::cli
