// The public keys that a member sends to whoever registers it: the output of `sanquan key show ID --json`.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/chain.h"

namespace sanquan::cli {

// The registrations in the files; kIo, kTooLong, kBadRequest, kPossessionInvalid.
Result<boost::json::array> load_key_files(const std::vector<std::string>& files, const Chain& chain,
                                          const std::string& organisation);

// A wire::KeyRegistration as JSON, valid on `chain` and for `organisation` alone.
Result<boost::json::object> key_registration(const Chain& chain, const std::string& organisation,
                                             const SigningKey& key);

}  // namespace sanquan::cli
