// A signing key that follows from a secret, so that its holder can make it again. Stateless; any thread.
#pragma once

#include "ledger/crypto/signing_key.h"

namespace sanquan {

// The Ed25519 or SM2 key of 32 secret, uniformly random bytes; kKeyInvalid.
Result<SigningKey> derive_key(KeyAlgorithm algorithm, ByteView seed);

}  // namespace sanquan
