// Finds, generates and uses a key in a PKCS #11 session; included by the .cc files of this folder only.
#pragma once

#include <functional>

#include "ledger/crypto/signature.h"
#include "ledger/crypto/token_modules.h"

namespace sanquan {

struct TokenSession {
    CK_FUNCTION_LIST* module = nullptr;
    CK_SESSION_HANDLE handle = CK_INVALID_HANDLE;
};

struct TokenKey {
    CK_OBJECT_HANDLE handle = CK_INVALID_HANDLE;  // of the private key
    PublicKey public_key;
    bool always_wants_pin = false;  // CKA_ALWAYS_AUTHENTICATE
};

// The one key that the address's `object` and `id` name.
Result<TokenKey> find_token_key(const TokenSession& session, const DeviceAddress& address);
// A key of that name, which can only sign and cannot be read out.
Status generate_token_key(const TokenSession& session, const DeviceAddress& address,
                          KeyAlgorithm algorithm);
// `input` is the message for Ed25519, and its digest for P-256. In the form that verify() takes.
// `log_in_again` is called for a key that wants the PIN with each signature.
Result<Bytes> sign_in_token(const TokenSession& session, const TokenKey& key, ByteView input,
                            const std::function<Status()>& log_in_again);

}  // namespace sanquan
