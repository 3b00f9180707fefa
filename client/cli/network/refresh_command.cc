// `sanquan network refresh`: brings the nodes of client.toml up to date from the ledger's register.
//
// SECURITY: the register decides whom this profile trusts next, so enough of the validators that it pins now must agree on it.

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <iterator>
#include <map>
#include <set>
#include <tuple>

#include "client/cli/network/commands.h"
#include "client/cli/queries/node_register.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/input.h"
#include "client/lib/host_port.h"
#include "client/lib/ledger_client.h"
#include "client/support/write_file.h"
#include "ledger/base/quorum.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::milliseconds kRefreshTimeout{3'000};

struct RefreshFlags {
    std::filesystem::path directory;
    std::vector<std::string> addresses;  // NODE=HOST:PORT
    bool dry_run = false;
};

using GivenAddresses = std::map<std::string, client::HostPort>;

struct Refreshed {
    std::vector<client::NodeAddress> nodes;
    std::vector<std::string> changes;
    std::vector<std::string> warnings;
};

bool same_membership(const NodeRegister& one, const NodeRegister& other) {
    const auto facts = [](const ListedNode& node) {
        return std::tie(node.name, node.address, node.tls_pins, node.removed, node.validator_now);
    };
    return std::ranges::equal(one.nodes, other.nodes, {}, facts, facts);
}

// More validators than may be faulty must agree, and they must outnumber those that lag or lie.
Result<NodeRegister> load_agreed_register(const client::Profile& profile) {
    std::vector<client::NodeAddress> validators;
    std::set<std::string> pins;
    std::ranges::copy_if(profile.nodes, std::back_inserter(validators), [&](const auto& node) {
        return !node.audit && (node.tls_pin.empty() || pins.insert(node.tls_pin).second);
    });
    if (validators.empty()) {
        return fail(Code::kBadProfile, "client.toml names no validator that could be asked");
    }
    std::vector<NodeRegister> answers;
    std::string failures;
    for (const NodeState& state : ask_nodes(validators, kRefreshTimeout)) {
        client::LedgerClient ledger(profile.chain, {state.address});
        auto answer =
            state.answered ? read_node_register(ledger) : fail(Code::kUnreachable, state.failure);
        if (answer) {
            answers.push_back(std::move(*answer));
        } else {
            failures += fmt::format("\n  {}: {}", state.address.name, answer.error().context);
        }
    }
    const std::size_t needed =
        1 + std::max(validators.size() - quorum_of(validators.size()), answers.size() / 2);
    for (const NodeRegister& answer : answers) {
        const auto agreeing = std::ranges::count_if(
            answers, [&](const auto& other) { return same_membership(answer, other); });
        if (static_cast<std::size_t>(agreeing) >= needed) {
            return answer;
        }
    }
    return fail(
        Code::kUnreachable,
        fmt::format(
            "fewer than {} validators of client.toml agree on the register, so nothing was "
            "changed. Try again, or ask their operators for the current address and tls_pin{}",
            needed, failures));
}

Result<GivenAddresses> parse_given(const std::vector<std::string>& texts, const NodeRegister& all) {
    GivenAddresses given;
    for (const std::string& text : texts) {
        const auto equals = text.find('=');
        const auto place = client::parse_host_port(text.substr(equals + 1));
        if (!place || all.find(text.substr(0, equals)) == nullptr) {
            return fail(
                Code::kBadRequest,
                fmt::format("--address '{}' must be NODE=HOST:PORT; see `sanquan node list`",
                            text));
        }
        given[text.substr(0, equals)] = *place;
    }
    return given;
}

// Where the node may answer and with which key, best first. The ledger records only its peer port.
std::vector<client::NodeAddress> candidates_of(const ListedNode& node,
                                               const client::NodeAddress* known,
                                               const GivenAddresses& given) {
    std::vector<std::pair<std::string, std::string>> places;
    const auto peer = client::parse_host_port(node.address);
    if (const auto place = given.find(node.name); place != given.end()) {
        places.emplace_back(place->second.host, std::to_string(place->second.port));
    } else if (known != nullptr) {
        places.emplace_back(known->host, known->port);
        if (peer && peer->host != known->host) {
            places.emplace_back(peer->host, known->port);
        }
    } else if (peer) {
        places.emplace_back(peer->host, std::to_string(peer->port + 1));
    }
    std::vector<client::NodeAddress> candidates;
    const auto add = [&](const std::string& pin, const std::string& ca_file) {
        for (const auto& [host, port] : places) {
            candidates.push_back({node.name, host, port, pin, ca_file, !node.validator_now});
        }
    };
    if (known == nullptr || !known->tls_pin.empty()) {
        for (const std::string& pin : node.tls_pins) {
            add(pin, "");
        }
    }
    // A client port may have a certificate of its own.
    if (known != nullptr && std::ranges::count(node.tls_pins, known->tls_pin) == 0) {
        add(known->tls_pin, known->ca_file);
    }
    return candidates;
}

std::string entry_text(const client::NodeAddress& node) {
    return client::host_port(node.host, node.port) + (node.audit ? " audit " : " validator ") +
           node.tls_pin;
}

void refresh_node(const Context& context, const ListedNode& node, const GivenAddresses& given,
                  Refreshed& result) {
    const auto entry = std::ranges::find(result.nodes, node.name, &client::NodeAddress::name);
    client::NodeAddress* known = entry == result.nodes.end() ? nullptr : &*entry;
    if (node.removed) {
        if (known != nullptr) {
            result.nodes.erase(entry);
            result.changes.push_back(context.say("{0}: removed", "{0}：已移除", node.name));
        }
        return;
    }
    const auto states = ask_nodes(candidates_of(node, known, given), kRefreshTimeout);
    const auto found = std::ranges::find_if(states, &NodeState::answered);
    const bool is_silent = found == states.end();
    if (is_silent) {
        result.warnings.push_back(context.say(
            "{0} does not answer; refresh again once it runs, or add --address {0}=HOST:PORT",
            "{0} 未响应；请在其运行后再次刷新，或加上 --address {0}=HOST:PORT", node.name));
        if (known == nullptr) {
            return;
        }
    }
    client::NodeAddress next = is_silent ? *known : found->address;
    next.audit = !node.validator_now;
    if (!next.tls_pin.empty() && std::ranges::count(node.tls_pins, next.tls_pin) == 0) {
        result.warnings.push_back(context.say(
            "{0} keeps a tls_pin that the ledger does not list; if that key was stolen, delete the "
            "node from client.toml",
            "{0} 的 tls_pin 未在账本登记；若该密钥已失窃，请从 client.toml 删除此节点", node.name));
    }
    if (known == nullptr) {
        result.changes.push_back(
            context.say("{0}: added {1}", "{0}：已添加 {1}", node.name, entry_text(next)));
        result.nodes.push_back(std::move(next));
    } else if (entry_text(next) != entry_text(*known)) {
        result.changes.push_back(
            context.say("{0}: now {1}", "{0}：现为 {1}", node.name, entry_text(next)));
        *known = std::move(next);
    }
}

Status refresh_profile(Context& context, const RefreshFlags& flags) {
    auto file = flags.directory.empty() ? context.profile_dir : flags.directory;
    SANQUAN_TRY_ASSIGN(const auto profile, client::load_profile(file));
    if (std::error_code ignored; std::filesystem::is_directory(file, ignored)) {
        file /= "client.toml";
    }
    SANQUAN_TRY_ASSIGN(const auto all, load_agreed_register(profile));
    SANQUAN_TRY_ASSIGN(const auto given, parse_given(flags.addresses, all));
    Refreshed result{profile.nodes, {}, {}};
    {
        Progress progress(context, context.say("Asking the nodes", "正在询问各节点"));
        for (const ListedNode& node : all.nodes) {
            progress.update(node.name);
            refresh_node(context, node, given, result);
        }
    }
    const bool writes = !flags.dry_run && !result.changes.empty();
    if (writes) {
        SANQUAN_TRY_ASSIGN(const std::string before, read_input(file.string()));
        // Without its folder, the file's relative paths stay relative.
        SANQUAN_TRY_ASSIGN(auto written, client::parse_profile(before, file.filename()));
        for (auto& node : result.nodes) {
            const auto old =
                std::ranges::find(written.nodes, node.name, &client::NodeAddress::name);
            node.ca_file = old == written.nodes.end() ? "" : old->ca_file;
        }
        written.nodes = result.nodes;
        std::erase_if(written.nodes, [](const auto& node) { return node.audit; });  // they go last
        std::ranges::copy_if(result.nodes, std::back_inserter(written.nodes),
                             &client::NodeAddress::audit);
        SANQUAN_TRY(replace_file(file.string() + ".old", before));
        SANQUAN_TRY(replace_file(file, client::profile_toml(written)));
    }
    std::string text;
    for (const auto* lines : {&result.changes, &result.warnings}) {
        for (const std::string& line : *lines) {
            text += line + '\n';
        }
    }
    text += writes ? context.say("{0} is updated; its previous version ends in .old",
                                 "{0} 已更新；原文件以 .old 为后缀保留", file.string())
                   : context.say("{0} is unchanged", "{0} 未改动", file.string());
    show(context,
         {{"written", writes},
          {"changes", boost::json::array(result.changes.begin(), result.changes.end())},
          {"warnings", boost::json::array(result.warnings.begin(), result.warnings.end())}},
         text);
    return {};
}

}  // namespace

void add_refresh_command(Subcommand& network, Context& context) {
    const auto flags = std::make_shared<RefreshFlags>();
    auto* command = network.add_command(
        "refresh", "Update the nodes, addresses and pins in client.toml from the ledger",
        "按账本更新 client.toml 中的节点、地址和公钥指纹", "sanquan network refresh --dir mine");
    command->add_options({
        {"--dir", &flags->directory, "Folder with client.toml (default: the profile)",
         "client.toml 所在目录（默认为当前配置目录）"},
        {"--address", &flags->addresses,
         "NODE=HOST:PORT of a client port that is not found otherwise",
         "无法自动找到的客户端端口，写作 节点=主机:端口"},
        {"--dry-run", &flags->dry_run, "Show the changes without writing them",
         "仅显示变更，不写入"},
    });
    on_call(command, context, [&context, flags] { return refresh_profile(context, *flags); });
}

}  // namespace sanquan::cli
