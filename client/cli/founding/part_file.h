// What organisations on different machines send each other while they make or enlarge a network: parts (public keys and
// addresses) and statements ("we signed this genesis digest").
//
// Both come from outside: bounded, strictly parsed, and taken only with the organisation's signature over all that was
// understood. tests/fuzz/part_fuzz.cc reads them.
#pragma once

#include <optional>
#include <string>

#include "client/cli/founding/network_files.h"
#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {

struct Part {
    std::string organisation;
    wire::PublicKey key;
    std::optional<NodeIdentity> node;
    // That the node's keys are held, on the chain that it joins (ledger/model/key_possession.h); empty in a part for genesis,
    // and that of the vote key for an audit node.
    Bytes tls_possession;
    Bytes vote_possession;
};

// 1 to 64 of a-z, 0-9, '-', '_' and '.', beginning with a letter or digit: it names a folder.
bool is_node_name(std::string_view name);

// The file of a part, signed by the organisation's key.
Result<std::string> part_text(const Part& part, const SigningKey& key);

// kBadRequest (a member is missing or wrong), kSigInvalid, and the codes of strict JSON and of json_format.
Result<Part> parse_part(ByteView text);
// As above with the file's name in what is refused; kIo.
Result<Part> load_part(const fs::path& file);

// The file that says that `organisation` has signed the genesis of `chain`.
Result<std::string> statement_text(const Chain& chain, const std::string& organisation,
                                   const SigningKey& key);

// The organisation whose key of genesis has signed that genesis; kBadRequest, kGenesisInvalid (another one is signed),
// kSigInvalid, and the codes of strict JSON.
Result<std::string> parse_statement(ByteView text, const Genesis& genesis);

}  // namespace sanquan::cli
