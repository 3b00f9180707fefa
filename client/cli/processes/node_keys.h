// Keys of one node. They are made first and kept in its folder afterwards, so a device that fails leaves no file.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "client/cli/shell/key_choice.h"
#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {

struct NodeKey {
    SigningKey key;
    Bytes certificate;  // of a TLS key; it names the node and its host
};

struct NodeKeys {
    std::optional<NodeKey> vote;  // validators
    NodeKey tls;
};

// Both refuse what client::obtain_key refuses.
Result<NodeKey> make_vote_key(const KeyChoice& choice, const std::string& node, Suite suite);
Result<NodeKey> make_tls_key(const KeyChoice& choice, const std::string& node,
                             const std::string& host);

// Writes FOLDER/STEM.pem, and STEM.crt for a TLS key. Never overwrites (kIo).
Status keep_node_key(const std::filesystem::path& folder, const std::string& stem,
                     const NodeKey& made);

// The first of "vote", "vote-2", "vote-3" … that has no key file in the folder.
std::string free_stem(const std::filesystem::path& folder, const std::string& name);

}  // namespace sanquan::cli
