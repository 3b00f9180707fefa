// node.toml as this program writes it, and what it reads out of one again: where the node listens, whom it knows, where
// its files are.
//
// The node itself reads the file strictly (docs/reference/configuration.md); here a setting that is missing is empty.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/lib/host_port.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

inline constexpr int kArchiveConfirmationsMax = 16;  // as the node allows

struct NodePeer {
    std::string name;
    std::string address;  // HOST:PORT of its peer port
};

struct NodeSettings {
    std::string name;
    bool validator = true;
    std::string listen;  // IP address, for both ports
    std::uint16_t peer_port = 0;
    std::uint16_t client_port = 0;
    std::vector<NodePeer> peers;
    int confirmations = 1;  // archive nodes, before it may prune a block
    std::vector<std::string> portals = {};
};

// What a node binds to so that others reach it as `host`: the address itself, loopback for localhost, and every
// interface where `host` is a name, since names lead to addresses that a machine may not have, or only itself.
std::string listen_address(const std::string& host);

// kBadRequest unless `listen`, as a person gave it, is an IP address or empty.
Status check_listen(const std::string& listen);

std::string node_toml(const NodeSettings& settings);

// A certificate's file, and the address of its key (ledger/crypto/key_address.h).
struct TlsFiles {
    std::filesystem::path certificate;
    std::filesystem::path key;
};

// What stands in the node.toml of a node of this machine.
struct LocalNode {
    std::string name;
    bool validator = false;
    std::filesystem::path data_dir;
    std::filesystem::path log_file;  // empty: standard error
    std::filesystem::path passphrase_file;
    std::vector<TlsFiles> tls;  // the peer port's, then the client port's if it has its own
    // The address of a key in a device stands as it is written.
    std::filesystem::path vote_key;
    std::filesystem::path tls_key;
    std::vector<std::filesystem::path> secrets;  // key files and passphrase
    std::string peer_listen;                     // HOST:PORT, as client_listen
    std::string client_listen;
    std::string client_pin;  // of the certificate on its client port; empty if unreadable
    std::vector<NodePeer> peers;

    [[nodiscard]] bool serves_port(const std::string& port) const {
        return client_listen.ends_with(':' + port);
    }
    int confirmations = 1;
};

// kIo, kBadConfig (not TOML).
Result<LocalNode> read_node_toml(const std::filesystem::path& file);

}  // namespace sanquan::cli
