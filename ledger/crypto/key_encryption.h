// A private key under a passphrase: PKCS #8 with PBES2 and PBKDF2 (RFC 8018). Stateless; any thread.
#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/openssl_ptr.h"

namespace sanquan {

// With AES-256-CBC, under 100,000 rounds of HMAC-SHA256.
X509SigPtr encrypt_key(const PKCS8_PRIV_KEY_INFO& key, ByteView passphrase);

// Also opens what other tools encrypted with another cipher or hash. kKeyInvalid, kBadPassphrase.
Result<Pkcs8Ptr> decrypt_key(const X509_SIG& encrypted, ByteView passphrase);

}  // namespace sanquan
