// Reads the public keys that a member sends to whoever registers it: the output of `sanquan key show ID --json`.
#pragma once

#include <boost/json/array.hpp>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/model/chain.h"

namespace sanquan::cli {

// The registrations in the files; kIo, kTooLong, kBadRequest, kPossessionInvalid.
Result<boost::json::array> load_key_files(const std::vector<std::string>& files, const Chain& chain,
                                          const std::string& organisation);

}  // namespace sanquan::cli
