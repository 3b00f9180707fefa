// A private key as OpenSSL's TLS takes it, whether it is in memory or in a token.
#pragma once

#include <memory>

#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

struct evp_pkey_st;

namespace sanquan {

// For SSL_CTX_use_PrivateKey. A handshake fails while the key's device does.
using TlsKey = std::shared_ptr<evp_pkey_st>;

// The result may outlive `key`. kDeviceUnsupported for a key in a device, unless it is P-256 in a PKCS #11 token.
// `on_failure` learns why the device did not sign a handshake.
Result<TlsKey> tls_key_of(const SigningKey& key, void (*on_failure)(const Error&) = nullptr);

}  // namespace sanquan
