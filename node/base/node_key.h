// Opens the keys that node.toml names, in files or in devices.
//
// The node notes the public half of a key in a device, so that it can start, follow and serve while the device is away.
#pragma once

#include <filesystem>

#include "ledger/crypto/signing_key.h"
#include "ledger/crypto/tls_key.h"
#include "node/base/config.h"

namespace sanquan::node {

// `address` is one of the settings `vote_key` and `tls_key`; what open_key() refuses.
Result<SigningKey> open_node_key(const NodeConfig& config, const std::filesystem::path& address);
// The key for a port, which logs when its device fails; kDeviceUnsupported.
Result<TlsKey> node_tls_key(const SigningKey& key);
// Both of the above.
Result<TlsKey> open_tls_key(const NodeConfig& config, const std::filesystem::path& address);

}  // namespace sanquan::node
