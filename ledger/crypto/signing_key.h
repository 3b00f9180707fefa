// SigningKey: a private key that can sign. It is in a device, or in memory and wiped when it goes.
//
// Made by generate(), from a seed, or by key_address.h from a file or a device. Signing is const and
// may be done from several threads.
#pragma once

#include <memory>
#include <string_view>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"
#include "ledger/crypto/signature.h"

namespace sanquan {

class KeyDevice;  // key_device.h

class SigningKey {
  public:
    // A fresh random key.
    static SigningKey generate(KeyAlgorithm algorithm = KeyAlgorithm::kEd25519);
    // The Ed25519 key of a 32-byte seed (RFC 8032); kKeyInvalid for another length.
    static Result<SigningKey> from_seed(ByteView seed);
    // A PKCS#8 PEM block, "ENCRYPTED PRIVATE KEY" (PBES2 with PBKDF2) when `passphrase` is not
    // empty, "PRIVATE KEY" otherwise; kKeyInvalid, kBadPassphrase.
    static Result<SigningKey> from_pem(ByteView pem, ByteView passphrase);
    static SigningKey in_device(std::shared_ptr<KeyDevice> device);

    SigningKey(SigningKey&&) noexcept;
    SigningKey& operator=(SigningKey&&) noexcept;
    ~SigningKey();

    [[nodiscard]] const PublicKey& public_key() const;
    [[nodiscard]] KeyId id() const { return public_key().id(); }
    // The signature of `message` that verify() accepts: deterministic for Ed25519, DER for the
    // others. Only a key in a device can fail, with the codes of key_device.h.
    Result<Bytes> try_sign(ByteView message) const;
    // As try_sign(), for a key that is known to be in memory. If a device fails, the program aborts.
    [[nodiscard]] Bytes sign(ByteView message) const;

    // Null for a key in memory. Only such a key has the two forms below.
    [[nodiscard]] const std::shared_ptr<KeyDevice>& device() const;
    // PKCS#8 PEM, encrypted with AES-256-CBC under PBKDF2-HMAC-SHA256 (100,000 iterations).
    [[nodiscard]] Bytes encrypted_pem(ByteView passphrase) const;
    // PKCS#8 PEM in the clear: only to hand a TLS key to the TLS library.
    [[nodiscard]] SecretBytes plain_pem() const;

  private:
    struct State;
    explicit SigningKey(std::unique_ptr<State> state);
    std::unique_ptr<State> state_;

    friend struct OpensslAccess;  // private_pem.h
};

}  // namespace sanquan
