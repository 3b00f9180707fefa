// `sanquan node recover`: sets a node up again after its machine was lost together with its keys.
//
// The organisation's signing key replaces the node's keys and address in one transaction (docs/operate/replace-a-machine.md).

#include <fmt/core.h>

#include <iostream>

#include "client/cli/founding/network_join.h"
#include "client/cli/founding/part_file.h"
#include "client/cli/network/commands.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/queries/node_register.h"
#include "client/support/reader.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

struct RecoverFlags {
    PlannedNode node;
    std::string listen;
    fs::path from;
    KeyChoice keys;
    SendOptions sending;
};

Result<std::vector<wire::Operation>> replacement_of(const ListedNode& lost, const Chain& chain,
                                                    const NodeKeys& keys,
                                                    const std::string& address) {
    const auto prove = [&](const NodeKey& made, wire::KeyRegistration& registration) -> Status {
        SANQUAN_TRY_ASSIGN(const auto proof, key_registration(chain, lost.organisation, made.key));
        return from_json(proof, registration);
    };
    std::vector<wire::Operation> operations;
    for (const std::string& pin : lost.tls_pins) {
        // A node has one or two TLS keys at every step, so the new one comes just before the last old one goes.
        if (pin == lost.tls_pins.back()) {
            auto& addition = *operations.emplace_back().mutable_add_node_key();
            addition.set_node(lost.name);
            SANQUAN_TRY(prove(keys.tls, *addition.mutable_tls_key()));
        }
        auto& revocation = *operations.emplace_back().mutable_revoke_node_key();
        revocation.set_node(lost.name);
        revocation.set_reason("the machine was lost");
        SANQUAN_TRY_ASSIGN(*revocation.mutable_tls_key(), from_hex(pin));
    }
    if (keys.vote) {
        auto& change = *operations.emplace_back().mutable_replace_vote_key();
        change.set_node(lost.name);
        SANQUAN_TRY(prove(*keys.vote, *change.mutable_vote_key()));
    }
    if (address != lost.address) {
        auto& change = *operations.emplace_back().mutable_change_node_address();
        change.set_node(lost.name);
        change.set_address(address);
    }
    return operations;
}

Status rebuild_node(Context& context, const RecoverFlags& flags, const ListedNode& lost) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const fs::path& directory = context.profile_dir;
    PlannedNode planned = flags.node;
    planned.validator = lost.has_vote_key;
    SANQUAN_TRY_ASSIGN(const auto keys, make_node_keys(planned, flags.keys, profile->chain.suite));
    SANQUAN_TRY(keep_node_keys(directory, lost.name, keys));
    NodeIdentity identity = identity_of(planned, keys);
    identity.listen = flags.listen.empty() ? listen_address(planned.host) : flags.listen;
    SANQUAN_TRY(write_node_configuration(directory, flags.from, identity));
    SANQUAN_TRY(initialise_node(directory, lost.name, "--joining"));
    SANQUAN_TRY_ASSIGN(
        auto operations,
        replacement_of(lost, profile->chain, keys,
                       client::host_port(planned.host, std::to_string(planned.peer_port))));
    SANQUAN_TRY(send_operations(context, std::move(operations), flags.sending));
    return context.exit == ExitCode::kOk ? enter_in_profile(directory, identity) : Status();
}

void show_steps_after_recovery(const Context& context, const RecoverFlags& flags,
                               const NodeRegister& all) {
    const std::string directory = context.profile_dir.string();
    std::cerr << context.say("Next:\n", "下一步：\n")
              << fmt::format("  sanquan network start --dir {}\n", directory);
    if (all.find(flags.node.name)->validator_now) {
        std::string validators;
        for (const ListedNode& node : all.nodes) {
            validators += node.validator_now && is_node_name(node.name) ? ' ' + node.name : "";
        }
        std::cerr << fmt::format("  sanquan --profile {} node ready --name {} --as {}\n", directory,
                                 flags.node.name, flags.sending.as)
                  << context.say(
                         "It votes again once the other operators have reported too, and the "
                         "leading group has passed:\n",
                         "其他运营方也报告就绪、且领导小组通过以下提案后，节点恢复投票：\n")
                  << fmt::format("  sanquan node validators{} --reason TEXT --as MEMBER\n",
                                 validators);
    }
    std::cerr << context.say(
        "Every member runs: sanquan network refresh --address {0}={1}\n",
        "各成员执行：sanquan network refresh --address {0}={1}\n", flags.node.name,
        client::host_port(flags.node.host, std::to_string(flags.node.client_port)));
}

Status recover_node(Context& context, const RecoverFlags& flags) {
    SANQUAN_TRY(check_listen(flags.listen));
    if (client::host_kind(flags.node.host) == client::HostKind::kInvalid ||
        flags.node.peer_port == flags.node.client_port) {
        return fail(Code::kBadRequest,
                    "--host must be a DNS name or an IP address, and the two ports must differ");
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto all, read_node_register(ledger));
    const ListedNode* lost = all.find(flags.node.name);
    if (lost == nullptr || lost->removed || !is_node_name(lost->name)) {
        return fail(Code::kNodeUnknown, flags.node.name + "; see `sanquan node list`");
    }
    if (lost->organisation != profile->organisation_id(flags.sending.as)) {
        return fail(Code::kNotNodeOwner,
                    fmt::format("{} belongs to {}", lost->name, lost->organisation));
    }
    const fs::path folder = context.profile_dir / "nodes" / lost->name;
    std::error_code error;
    if (fs::exists(folder, error) || error) {
        return fail(Code::kDirectoryExists,
                    fmt::format("{} exists. If its keys are lost, move it away first, and keep it, "
                                "because it may hold the only copy of old blocks. Keys that "
                                "you still have can be rotated; see `sanquan node new-key --help`",
                                folder.string()));
    }
    Status status = rebuild_node(context, flags, *lost);
    if (status && context.exit == ExitCode::kOk) {
        show_steps_after_recovery(context, flags, all);
    } else {
        // Even if the ledger took these keys, nothing has used them, and the next attempt replaces them.
        fs::remove_all(folder, error);
    }
    return status;
}

}  // namespace

void add_recover_command(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<RecoverFlags>();
    auto* command = group.add_command(
        "recover", "Set your node up again after losing its machine and keys",
        "机器连同节点密钥丢失后，重建本方节点",
        "sanquan node recover --name data-exchange --from shared --host new.example.org \\\n"
        "    --peer-port 20000 --client-port 20001 --as data-exchange");
    command->add_note("All steps: docs/operate/replace-a-machine.md.\n",
                      "完整步骤见 docs/operate/replace-a-machine.md。\n");
    command->add_options({
        {"--name", &flags->node.name, "Name of the node", "节点名称", mandatory()},
        {"--from", &flags->from, "The network's shared folder", "网络的共享目录", mandatory()},
        {"--host", &flags->node.host, "Host name or address of the new machine",
         "新机器的域名或地址", mandatory()},
        {"--peer-port", &flags->node.peer_port, "Port for other nodes", "节点间端口", mandatory(),
         from_to(1, 65'535)},
        {"--client-port", &flags->node.client_port, "Port for clients", "客户端端口", mandatory(),
         from_to(1, 65'535)},
        {"--listen", &flags->listen,
         "IP address to bind to (default: --host, or 0.0.0.0 if that is a name)",
         "绑定的 IP 地址（默认同 --host；--host 为域名时为 0.0.0.0）"},
    });
    add_device_options(*command, context, flags->keys);
    add_server_key_options(*command, context, flags->keys, "--vote-key");
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return recover_node(context, *flags); });
}

}  // namespace sanquan::cli
