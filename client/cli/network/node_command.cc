// `sanquan node list | admit | validators | new-key`: nodes that come while the network runs, the validators of the next
// epoch, and keys that change. The plain operations of the same group come from operation_table.h.
#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <iostream>

#include "client/cli/founding/part_file.h"
#include "client/cli/network/commands.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/operations/operation_examples.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/processes/node_keys.h"
#include "client/cli/processes/node_toml.h"
#include "client/cli/queries/node_register.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "ledger/base/quorum.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// What every proposal says besides its action.
struct ProposalFlags {
    std::string reference;  // empty: made from what is proposed
    std::string reason;
    std::string voting_ends;  // empty: as long as people need on such a chain
    SendOptions sending;
};

struct AdmitFlags {
    fs::path part;
    ProposalFlags proposal;
};

struct ValidatorFlags {
    std::vector<std::string> nodes;
    ProposalFlags proposal;
};

struct KeyFlags {
    std::string node;
    std::string kind = "tls";
    bool only_print = false;
    KeyChoice keys;
    SendOptions sending;
};

Status propose(Context& context, const ProposalFlags& flags, const std::string& reference,
               wire::SubmitProposal proposal) {
    proposal.set_reference(flags.reference.empty() ? reference : flags.reference);
    proposal.set_reason(flags.reason);
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const bool demo = profile->chain.profile == ChainProfile::kDemo;
    SANQUAN_TRY_ASSIGN(const auto ends,
                       parse_time_ms(context, !flags.voting_ends.empty() ? flags.voting_ends
                                              : demo                     ? "+30m"
                                                                         : "+7d"));
    proposal.set_voting_ends_ms(ends);
    wire::Operation operation;
    *operation.mutable_submit_proposal() = std::move(proposal);
    return send_operation(context, std::move(operation), flags.sending);
}

Status check_possession(const Chain& chain, const Part& part, const wire::PublicKey& key,
                        const Bytes& proof) {
    SANQUAN_TRY_ASSIGN(const auto decoded, from_wire(key));
    if (verify(decoded, possession_message(chain, part.organisation, decoded), proof)) {
        return {};
    }
    return fail(Code::kPossessionInvalid,
                "the part's proofs of possession are not valid for this chain; create the part "
                "with `sanquan network keys --from` or `--chain`");
}

// That the part is the organisation's own, by the register, and the node's keys in its hands.
Status check_part(Context& context, const Part& part) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto entry, register_entry_of(context, part.organisation));
    SANQUAN_TRY_ASSIGN(const auto key, from_wire(part.key));
    if (!live_key_ids(entry, context.ledger_time()).contains(key.id().hex())) {
        return fail(Code::kSigInvalid,
                    fmt::format("the part is signed by a key that the ledger does not list for {}",
                                part.organisation));
    }
    SANQUAN_TRY(check_possession(profile->chain, part, part.node->tls_key, part.tls_possession));
    return part.node->node.validator
               ? check_possession(profile->chain, part, part.node->vote_key, part.vote_possession)
               : Status();
}

Status admit(Context& context, const AdmitFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto part, load_part(flags.part));
    if (!part.node) {
        return fail(Code::kBadRequest, flags.part.string() + " does not describe a node");
    }
    SANQUAN_TRY(check_part(context, part));
    wire::SubmitProposal proposal;
    auto& admission = *proposal.mutable_admit_node();
    admission.set_name(part.node->node.name);
    admission.set_organisation(part.organisation);
    *admission.mutable_tls_key()->mutable_key() = part.node->tls_key;
    admission.mutable_tls_key()->set_possession(part.tls_possession);
    admission.set_address(client::host_port(part.node->host, std::to_string(part.node->peer_port)));
    if (part.node->node.validator) {
        *admission.mutable_vote_key()->mutable_key() = part.node->vote_key;
        admission.mutable_vote_key()->set_possession(part.vote_possession);
    }
    return propose(context, flags.proposal, "admit-" + part.node->node.name, std::move(proposal));
}

std::vector<std::string> node_row(const Context& context, const ListedNode& node,
                                  std::uint64_t height) {
    const char* votes =
        node.removed         ? context.say("removed", "已移除")
        : !node.has_vote_key ? context.say("audit", "审计")
        : node.validator_now
            ? (node.validator_next
                   ? context.say("votes", "投票")
                   : context.say("votes until this epoch ends", "投票，下一纪元起不再投票"))
        : node.validator_next ? context.say("votes from the next epoch on", "下一纪元起投票")
                              : context.say("does not vote", "不投票");
    const std::string ready =
        node.ready_height == 0
            ? "-"
            : context.say("{0} ({1} blocks ago)", "{0} ({1} 个区块前)", node.ready_height,
                          height - std::min(height, node.ready_height));
    return {node.name, node.organisation, votes, ready, node.address.empty() ? "-" : node.address};
}

std::string nodes_table(const Context& context, const NodeRegister& all,
                        const std::vector<const ListedNode*>& nodes) {
    std::vector<std::vector<std::string>> rows = {
        {context.say("node", "节点"), context.say("organisation", "机构"),
         context.say("role", "角色"), context.say("reported ready at", "最近就绪报告"),
         context.say("address", "地址")}};
    for (const auto* node : nodes) {
        rows.push_back(node_row(context, *node, all.height));
    }
    return table(context, rows);
}

Status list(Context& context) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto all, read_node_register(ledger));
    std::vector<const ListedNode*> nodes;
    json::array answer;
    for (const auto& node : all.nodes) {
        nodes.push_back(&node);
        answer.push_back({{"name", node.name},
                          {"organisation", node.organisation},
                          {"address", node.address},
                          {"tls_pins", json::array(node.tls_pins.begin(), node.tls_pins.end())},
                          {"ready_height", std::to_string(node.ready_height)},
                          {"removed", node.removed},
                          {"validator_now", node.validator_now},
                          {"validator_next", node.validator_next}});
    }
    show(context, {{"height", std::to_string(all.height)}, {"nodes", std::move(answer)}},
         nodes_table(context, all, nodes));
    return {};
}

// What is to be done with a vote key that votes no more (D6).
std::string destroy_old_key(const Context& context) {
    return context.say(
        "destroy the old vote_key file from node.toml and every copy of it, or the key in its "
        "device: a quorum of old keys "
        "can sign a forged history",
        "销毁 node.toml 中 vote_key "
        "此前所指的文件及全部副本，或设备中的该密钥：凑足法定数量的旧密钥即可伪造历史");
}

// What the group should know before it votes: who has reported, how many may fail, and what those who leave must do.
Status preview(Context& context, const std::vector<std::string>& names) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto all, read_node_register(ledger));
    std::vector<const ListedNode*> nodes;
    for (const auto& name : names) {
        const auto* node = all.find(name);
        if (node == nullptr || node->removed) {
            return fail(Code::kNodeUnknown, name + "; sanquan node list");
        }
        nodes.push_back(node);
    }
    std::cerr << nodes_table(context, all, nodes)
              << context.say(
                     "With this change {0} of {1} must be up. That many, including every new "
                     "validator, must have reported readiness recently: sanquan node ready\n",
                     "变更后须有 {0} / {1} 个节点在线。"
                     "近期报告就绪的节点须达到此数，且包含所有新节点：sanquan node ready\n",
                     quorum_of(names.size()), names.size());
    for (const ListedNode& node : all.nodes) {
        if (node.validator_now && std::find(names.begin(), names.end(), node.name) == names.end()) {
            std::cerr << context.say(
                "{0} is leaving. Once the next epoch has begun, its operator must {1}\n",
                "{0} 退出。下一纪元开始后，其运营方须{1}\n", node.name, destroy_old_key(context));
        }
    }
    return {};
}

Status set_validators(Context& context, const ValidatorFlags& flags) {
    if (!context.json) {
        SANQUAN_TRY(preview(context, flags.nodes));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto status, ledger.get("/v1/status"));
    wire::SubmitProposal proposal;
    *proposal.mutable_set_validators()->mutable_nodes() = {flags.nodes.begin(), flags.nodes.end()};
    return propose(context, flags.proposal,
                   "epoch-" + std::to_string(member_number(status, "epoch") + 1),
                   std::move(proposal));
}

// The key and its registration. It is kept only once both are made.
Result<json::object> make_next_key(Context& context, const KeyFlags& flags, const fs::path& folder,
                                   const std::string& stem) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const bool is_tls = flags.kind == "tls";
    if (!(is_tls ? flags.keys.signing_key : flags.keys.tls_key).empty()) {
        return fail(Code::kBadRequest,
                    "--vote-key goes with --kind vote, --tls-key with --kind tls");
    }
    SANQUAN_TRY_ASSIGN(const auto node, read_node_toml(folder / "node.toml"));
    SANQUAN_TRY(
        check_stays_in_device(context, is_tls ? node.tls_key : node.vote_key, flags.keys, is_tls));
    const auto own = std::ranges::find(profile->nodes, flags.node, &client::NodeAddress::name);
    const std::string host = own == profile->nodes.end() ? "" : own->host;
    SANQUAN_TRY_ASSIGN(const auto made,
                       is_tls ? make_tls_key(flags.keys, flags.node, host)
                              : make_vote_key(flags.keys, flags.node, profile->chain.suite));
    SANQUAN_TRY_ASSIGN(
        auto registration,
        key_registration(profile->chain, profile->organisation_id(flags.sending.as), made.key));
    SANQUAN_TRY(keep_node_key(folder, stem, made));
    return registration;
}

// Makes the next key of one's own node and registers it; the node uses it once its node.toml says so.
Status new_key(Context& context, const KeyFlags& flags) {
    SANQUAN_TRY(context.profile());
    const fs::path folder = context.profile_dir / "nodes" / flags.node;
    std::error_code ignored;
    if (!is_node_name(flags.node) || !fs::exists(folder / "node.toml", ignored)) {
        return fail(Code::kDirectoryMissing,
                    fmt::format("no {}. Run this on the node's machine, unless that is lost; see "
                                "`sanquan node recover --help`",
                                (folder / "node.toml").string()));
    }
    const std::string stem = free_stem(folder, flags.kind);
    const bool is_tls = flags.kind == "tls";
    SANQUAN_TRY_ASSIGN(const auto registration, make_next_key(context, flags, folder, stem));
    const std::string settings =
        is_tls ? fmt::format(R"(tls_key = "{0}.pem", tls_certificate = "{0}.crt")", stem)
               : fmt::format(R"(vote_key = "{}.pem")", stem);
    std::string next =
        context.say("Next:\n  {0}, [keys]: {1}\n", "下一步：\n  {0} 的 [keys]：{1}\n",
                    (folder / "node.toml").string(), settings);
    std::cerr << context.say("made {0}.pem\n", "已生成 {0}.pem\n", (folder / stem).string());
    if (flags.only_print) {
        show(context, registration, indented_json(registration));
        std::cerr << next;
        return {};
    }
    wire::Operation operation;
    if (is_tls) {
        auto& addition = *operation.mutable_add_node_key();
        addition.set_node(flags.node);
        SANQUAN_TRY(from_json(registration, *addition.mutable_tls_key()));
        next += context.say(
            "  set the same under [client], restart the node, and have every member run "
            "`sanquan network refresh`\n"
            "  then revoke the old key: sanquan node revoke-key --name {0} --tls-key OLD …\n",
            "  [client] 作相同修改，重启节点，并请各成员执行 `sanquan network refresh`\n"
            "  然后吊销旧密钥：sanquan node revoke-key --name {0} --tls-key OLD …\n",
            flags.node);
    } else {
        auto& change = *operation.mutable_replace_vote_key();
        change.set_node(flags.node);
        SANQUAN_TRY(from_json(registration, *change.mutable_vote_key()));
        next += context.say(
            "  it takes effect in the next epoch; start one with `sanquan node validators`\n"
            "  once it has begun, {0}\n",
            "  自下一纪元起生效；可用 `sanquan node validators` 开启新纪元\n"
            "  该纪元开始后，{0}\n",
            destroy_old_key(context));
    }
    SANQUAN_TRY(send_operation(context, std::move(operation), flags.sending));
    if (context.exit == ExitCode::kOk) {
        std::cerr << next;
    }
    return {};
}

void add_proposal_flags(Subcommand* command, ProposalFlags& flags) {
    command->add_options({
        {"--reason", &flags.reason, "Reason", "原因", mandatory()},
        {"--voting-ends", &flags.voting_ends,
         "Voting deadline, such as +2d (default +7d; +30m on a demo chain)",
         "表决截止，如 +2d（默认 +7d；演示链为 +30m）"},
        {"--reference", &flags.reference,
         "Your own reference, unique per sender; use it to repeat a proposal",
         "业务编号，同一发送方不得重复；再次提出相同提案时使用"},
    });
    add_send_flags(command, flags.sending);
}

void add_admit(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<AdmitFlags>();
    auto* command = group.add_command(
        "admit", "Leading group: propose to admit a new node", "领导小组成员：提案准入新节点",
        "sanquan node admit --part newcomer.part.json --as leading-group-1 --reason \"a fifth "
        "operator\"\n"
        "  sanquan govern vote --proposal PROPOSAL --approve --as leading-group-1\n"
        "  sanquan govern vote --proposal PROPOSAL --approve --as leading-group-2");
    command->add_options({{"--part", &flags->part, "File that `sanquan network keys --from` wrote",
                           "`sanquan network keys --from` 生成的文件", mandatory()}});
    add_proposal_flags(command, flags->proposal);
    on_call(command, context, [&context, flags] { return admit(context, *flags); });
}

void add_validators(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<ValidatorFlags>();
    auto* command = group.add_command(
        "validators", "Leading group: propose the validators of the next epoch",
        "领导小组成员：提案确定下一纪元起的验证节点",
        "sanquan node validators sector-authority platform-company data-exchange \\\n"
        "    informatisation-authority newcomer --as leading-group-1 --reason \"newcomer is up\"");
    command->add_options(
        {{"nodes", &flags->nodes, "Names of all validators, including those that stay",
          "全部验证节点的名称，含留任者", mandatory()}});
    add_proposal_flags(command, flags->proposal);
    on_call(command, context, [&context, flags] { return set_validators(context, *flags); });
}

void add_new_key(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<KeyFlags>();
    auto* command =
        group.add_command("new-key", "Generate and register a new key for your node",
                          "为本方节点生成下一个密钥并登记",
                          "sanquan node new-key --name data-exchange --as data-exchange");
    command->add_note(
        "Next steps: docs/operate/keys.md, \"Replace a TLS key\" or \"Replace a vote key\".\n",
        "后续步骤见 docs/operate/keys.md 的“Replace a TLS key”或“Replace a vote key”一节。\n");
    command->add_options({
        {"--name", &flags->node, "Name of the node", "节点名称", mandatory()},
        {"--kind", &flags->kind, "tls: for connections (default); vote: for a validator's votes",
         "tls：连接密钥（默认）；vote：验证节点的投票密钥", one_of_words({"tls", "vote"})},
        {"--print", &flags->only_print,
         "Print the registration for a restart order instead of sending it (sanquan-node restart "
         "--help)",
         "不登记，仅打印重启令所需的登记信息（见 sanquan-node restart --help）"},
    });
    add_device_options(*command, context, flags->keys);
    add_server_key_options(*command, context, flags->keys, "--vote-key");
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return new_key(context, *flags); });
}

}  // namespace

void add_node_commands(Subcommand& app, Context& context) {
    if (!app.has_subcommand("node")) {
        app.add_subcommand("node", context.say("Nodes on the ledger", "账本上的节点"))
            ->require_subcommand(1)
            ->footer(example_footer(context, "sanquan node list"));
    }
    Subcommand* group = app.get_subcommand("node");
    auto* lister =
        group->add_command("list", "List the nodes on the ledger and show which ones vote",
                           "账本登记的全部节点及投票情况", "sanquan node list --json");
    on_call(lister, context, [&context] { return list(context); });
    add_admit(*group, context);
    add_validators(*group, context);
    add_new_key(*group, context);
    add_recover_command(*group, context);
}

}  // namespace sanquan::cli
