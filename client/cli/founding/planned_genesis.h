// Whether a genesis is what `sanquan network assemble` makes of the organisations' keys: read before it is signed.
//
// SECURITY: whoever assembled it chooses its name, kind, region, hash and time, and brings the keys that others sent; each
// organisation checks its own (client/cli/founding/network_join.h). All else follows from the plan for the number of validators that the
// members agreed on, so that nobody gives itself a role, a vote, or fewer votes to outdo.
#pragma once

#include <filesystem>

#include "client/cli/founding/network_files.h"
#include "ledger/base/result.h"
#include "ledger/model/genesis.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {

// The rules version that the ledger starts with.
RulesVersion rules_of(const wire::Genesis& genesis);
// Whether it switches on every duty of --strict.
bool is_strict(const wire::Genesis& genesis);
// What --policy named when it was made; empty without that flag.
std::string policy_of(const wire::Genesis& genesis);

// kGenesisInvalid names the first entry that differs, what stands there and what was expected. `codes`: the folder of
// code lists that the members agreed on; empty: the embedded ones. kIo, kTooLong, kBadConfig of that folder.
Status check_planned(const Genesis& genesis, std::size_t validators,
                     const std::filesystem::path& codes);

// The same for a written plan, which leaves the assembler only the time to choose.
Status check_planned(const Genesis& genesis, const NetworkOptions& agreed);

}  // namespace sanquan::cli
