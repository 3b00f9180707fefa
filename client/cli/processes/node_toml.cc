#include "client/cli/processes/node_toml.h"

#include <fmt/core.h>

#include <algorithm>
#include <sstream>

#include "client/lib/toml_text.h"
#include "client/support/read_file.h"
#include "ledger/codec/toml_parser.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/tls_certificate.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kNodeTomlBytesMax = 1U << 20U;

std::string line(const std::string& key, const std::string& value) {
    return key + " = " + client::toml_quoted(value) + "\n";
}

std::string endpoint(const std::string& host, std::uint16_t port) {
    return client::host_port(host, std::to_string(port));
}

std::string text_at(const toml::table& table, std::string_view path) {
    return table.at_path(path).value_or(std::string());
}

}  // namespace

std::string listen_address(const std::string& host) {
    if (host == "localhost") {
        return "127.0.0.1";
    }
    return client::host_kind(host) == client::HostKind::kAddress ? host : "0.0.0.0";
}

Status check_listen(const std::string& listen) {
    if (listen.empty() || client::host_kind(listen) == client::HostKind::kAddress) {
        return {};
    }
    return fail(
        Code::kBadRequest,
        fmt::format(
            "--listen '{}' must be an IP address of this machine, such as 0.0.0.0 for all of them",
            listen));
}

std::string node_toml(const NodeSettings& settings) {
    std::ostringstream text;
    text << "# Every key is described in docs/reference/configuration.md. "
            "Paths are relative to this folder.\n"
         << line("name", settings.name) << line("role", settings.validator ? "validator" : "audit")
         << line("data_dir", "data") << line("genesis", "../../genesis.bin") << "\n[keys]\n"
         << line("passphrase_file", "passphrase");
    if (settings.validator) {
        text << line("vote_key", "vote.pem");
    }
    text << line("tls_key", "tls.pem") << line("tls_certificate", "tls.crt") << "\n[peer]\n"
         << line("listen", endpoint(settings.listen, settings.peer_port));
    for (const auto& peer : settings.peers) {
        text << "\n[[peers]]\n" << line("name", peer.name) << line("address", peer.address);
    }
    text << "\n[client]\n"
         << line("listen", endpoint(settings.listen, settings.client_port))
         << line("tls_certificate", "tls.crt") << line("tls_key", "tls.pem");
    std::string portals;
    for (const std::string& address : settings.portals) {
        portals += (portals.empty() ? "" : ", ") + client::toml_quoted(address);
    }
    text << (portals.empty() ? "" : "portals = [" + portals + "]\n") << "\n[log]\n"
         << line("level", "info");
    // The default is left out, because scripts append a [history] table and released nodes refuse the key.
    if (settings.confirmations > 1) {
        text << "\n[history]\nconfirmations = " << settings.confirmations
             << "  # archive nodes that must hold a block before keep_hours prunes it\n";
    }
    return text.str();
}

Result<LocalNode> read_node_toml(const fs::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes content, read_whole_file(file, kNodeTomlBytesMax));
    SANQUAN_TRY_ASSIGN(const toml::table root, parse_toml(content, file, Code::kBadConfig));
    const auto beside = [&](std::string_view path) {
        const std::string name = text_at(root, path);
        return name.empty() || is_device_address(name)
                   ? fs::path(name)
                   : (file.parent_path() / name).lexically_normal();
    };
    LocalNode node;
    node.name = text_at(root, "name");
    node.validator = text_at(root, "role") == "validator";
    node.data_dir = beside("data_dir");
    node.log_file = beside("log.file");
    node.passphrase_file = beside("keys.passphrase_file");
    for (const std::string table : {"keys", "client"}) {
        TlsFiles files{beside(table + ".tls_certificate"), beside(table + ".tls_key")};
        if (!files.certificate.empty() &&
            (node.tls.empty() || node.tls.front().certificate != files.certificate)) {
            node.tls.push_back(std::move(files));
        }
    }
    node.vote_key = beside("keys.vote_key");
    node.tls_key = beside("keys.tls_key");
    for (const auto* key : {"keys.passphrase_file", "keys.vote_key", "keys.tls_key"}) {
        if (auto secret = beside(key); !secret.empty() && !is_device_address(secret.string())) {
            node.secrets.push_back(std::move(secret));
        }
    }
    node.confirmations =
        std::clamp(root["history"]["confirmations"].value_or(1), 1, kArchiveConfirmationsMax);
    node.peer_listen = text_at(root, "peer.listen");
    node.client_listen = text_at(root, "client.listen");
    if (const auto pem = read_whole_file(beside("client.tls_certificate"), kNodeTomlBytesMax)) {
        const auto pin = spki_hash(*pem);
        node.client_pin = pin ? pin->hex() : "";
    }
    if (const toml::array* peers = root["peers"].as_array()) {
        for (const toml::node& entry : *peers) {
            if (const toml::table* peer = entry.as_table()) {
                node.peers.push_back({text_at(*peer, "name"), text_at(*peer, "address")});
            }
        }
    }
    return node;
}

}  // namespace sanquan::cli
