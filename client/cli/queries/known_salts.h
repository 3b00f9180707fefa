// The salts with which a file of personal data may have been registered from this profile.
#pragma once

#include <string>
#include <vector>

#include "client/support/session.h"
#include "ledger/base/bytes.h"

namespace sanquan::cli {

// In the order in which to try them: FILE.salt, those of files of the same size, the empty salt, and all others.
// SECURITY: so a node is not told the unsalted fingerprint of a known file, against which it could test guesses about people.
std::vector<Bytes> load_likely_salts(const Session& session, const std::string& file);

}  // namespace sanquan::cli
