// Keys of one node in its folder: encrypted with the passphrase beside them, never overwritten.
#pragma once

#include <filesystem>
#include <string>

#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {

// Writes FOLDER/STEM.pem; kIo, and what load_passphrase refuses.
Result<SigningKey> create_vote_key(const std::filesystem::path& folder, const std::string& stem);

// Writes FOLDER/STEM.pem and STEM.crt, the certificate that carries it and names the node and its host.
Result<SigningKey> create_tls_key(const std::filesystem::path& folder, const std::string& stem,
                                  const std::string& node, const std::string& host = {});

// The first of "vote", "vote-2", "vote-3" … that has no key file in the folder.
std::string free_stem(const std::filesystem::path& folder, const std::string& name);

}  // namespace sanquan::cli
