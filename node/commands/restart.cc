// `sanquan-node restart`: drafts the order with which the leading group restarts a halted ledger.
#include <CLI/CLI.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "node/base/log.h"
#include "node/commands/command.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfRestart = R"(Examples:
  sanquan-node restart --config net/nodes/NAME/node.toml --vote-key data-exchange=key.json > restart.json
  sanquan sign restart.json --as leading-group-1 --also leading-group-2 --out restart.tx
  sanquan-node --config net/nodes/NAME/node.toml --restart-order restart.tx       each validator, with the same file

Use this when so many validators have lost their vote logs that the rest cannot form a quorum. The first command shows where
this stopped node's ledger ends and writes the restart order. If nodes differ, choose the latest epoch, then the highest view,
then the highest block. A node that was still fetching blocks says so; prefer any node with a higher block. The leading group
signs the chosen order, and every validator starts with it.
The full procedure: docs/operate/restart.md.
)";

struct RestartFlags {
    std::string config;
    std::vector<std::string> vote_keys;  // "NODE=FILE"
    std::vector<std::string> tls_keys;   // the same
    std::string reason = "vote logs were lost";
};

// "NODE=FILE" to the registration that `sanquan node new-key --print` wrote there.
Status read_fresh_key(const std::string& text, FreshKeys& keys) {
    const auto equals = text.find('=');
    if (equals == std::string::npos) {
        return fail(Code::kBadRequest, "expected NODE=FILE, not '" + text + "'");
    }
    const std::string file = text.substr(equals + 1);
    SANQUAN_TRY_ASSIGN(const auto document, read_text(file));
    SANQUAN_TRY_ASSIGN(const auto json, parse_strict_json(document, document.size()));
    const Status status = json.is_object()
                              ? from_json(json.get_object(), keys[text.substr(0, equals)])
                              : fail(Code::kBadRequest, "not a JSON object");
    return status ? status : fail(status.error().code, file + ": " + status.error().context);
}

// The document that the leading group signs goes to standard output; what it is about, beside it.
int prepare_restart(const RestartFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    // Standard output is the document's.
    if (const Status status = start_log("warn", {}); !status) {
        return refuse(status.error());
    }
    FreshKeys vote_keys;
    FreshKeys tls_keys;
    for (const auto& [texts, keys] :
         {std::pair(&flags.vote_keys, &vote_keys), std::pair(&flags.tls_keys, &tls_keys)}) {
        for (const std::string& text : *texts) {
            if (const Status status = read_fresh_key(text, *keys); !status) {
                return refuse(status.error());
            }
        }
    }
    auto point = Node::restart_point(*config, vote_keys, tls_keys);
    if (!point) {
        return refuse(point.error());
    }
    point->order.set_reason(flags.reason);
    std::cerr << "this node's ledger ends in epoch " << point->epoch.value << " with view "
              << point->view.value << ", block " << point->height.value << ' ' << point->block.hex()
              << '\n'
              << (point->was_fetching
                      ? "it was still fetching blocks: prefer any node that has a higher block\n"
                      : "");
    std::cout << boost::json::serialize(
                     boost::json::object{{"restart_ledger", to_json(point->order)}})
              << '\n';
    return kExitOk;
}

}  // namespace

Command add_restart_command(CLI::App& app) {
    const auto flags = std::make_shared<RestartFlags>();
    CLI::App* command = app.add_subcommand(
        "restart", "Prepare the leading group's order to restart a halted ledger");
    command->footer(kHelpOfRestart);
    command->add_option("--config", flags->config, "TOML file of this stopped node")->required();
    command->add_option("--vote-key", flags->vote_keys,
                        "NODE=FILE: new vote key for a validator that lost its log, from `sanquan "
                        "node new-key --kind vote --print`");
    command->add_option("--tls-key", flags->tls_keys,
                        "NODE=FILE: its new TLS key, if that was lost too (--kind tls)");
    command->add_option("--reason", flags->reason, "Reason to record on the ledger");
    return {command, [flags] { return prepare_restart(*flags); }};
}

}  // namespace sanquan::node
