// Ed25519 by one written rule (D2), the same on every node and in every release.
//
// Accepted is a signature (R, S) by A over M exactly when S < L; A is a canonical encoding of a
// curve point; neither A nor R has small order; and R equals the canonical encoding of S*B -
// H(R||A||M)*A (cofactorless). libsodium 1.0.18's crypto_sign_verify_detached accepts the same set.
// RFC 8032 leaves these choices open; two validators that differ in one of them can be split by one
// signature.
#pragma once

#include <array>
#include <cstdint>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan {

// L = 2^252 + 27742317777372353535851937790883648493, little-endian.
constexpr std::array<std::uint8_t, 32> kEd25519Order = {
    0xed, 0xd3, 0xf5, 0x5c, 0x1a, 0x63, 0x12, 0x58, 0xd6, 0x9c, 0xf7, 0xa2, 0xde, 0xf9, 0xde, 0x14,
    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0x10};

// The part of the rule that needs no curve arithmetic; the codes are those of ed25519_verify.
Status ed25519_check_form(ByteView key, ByteView signature);

// kKeyInvalid for a key of wrong length, non-canonical or of small order; kSigInvalid for
// everything else (also for a key off the curve, which only the curve arithmetic finds).
Status ed25519_verify(ByteView key, ByteView message, ByteView signature);

// As ed25519_verify's demands on a key, and of prime order: a key with a torsion component has
// several spellings that verify alike for some signatures only. Takes about 0.2 ms; kKeyInvalid.
Status ed25519_check_admissible(ByteView key);

// The public key of a 32-byte seed (RFC 8032, 5.1.5).
Bytes ed25519_public_key(ByteView seed);

// Deterministic signature (RFC 8032, 5.1.6) by the 32-byte seed and its public key; in constant
// time.
Bytes ed25519_sign(ByteView seed, ByteView public_key, ByteView message);

}  // namespace sanquan
