// Which of the keys that a user holds for an organisation sign its transactions and requests.
//
// A key file may be newer than the register (`sanquan key new`, before add_key) or older (after revoke_key); one such
// signature makes nodes refuse the whole transaction. Asked once per organisation and command, and only when there is
// more than one file.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/support/session.h"
#include "ledger/base/ids.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::inline support {

using SigningKeys = std::vector<const SigningKey*>;
using SigningKeysOf = std::function<Result<SigningKeys>(const std::string& organisation)>;

// What a node's register says of the organisation: the answer of GET /v1/organisations/{id}.
Result<api::Organisation> register_entry_of(Session& session, const std::string& organisation);

// Where the organisation is registered, and so all that it registers (GB/T 2260).
Result<std::string> region_of(Session& session, const std::string& organisation);

// Ids of the keys that the entry lists as in force at `now`, hexadecimal.
std::set<std::string> live_key_ids(const api::Organisation& register_entry, TimeMs now);

// Those of `held` that `register_entry` lists as live at `now`; all of them
// when it lists none, so that the ledger says why it refuses.
SigningKeys registered_keys(const SigningKeys& held, const api::Organisation& register_entry,
                            TimeMs now);

// The keys that sign for the organisation: the registered ones, or every key that is held when no node answers.
// kNoSigningKey, and what load_key refuses.
SigningKeysOf signing_keys(Session& session);

// As above, but no key for an organisation whose keys are on another machine.
SigningKeysOf keys_here(Session& session);

}  // namespace sanquan::inline support
