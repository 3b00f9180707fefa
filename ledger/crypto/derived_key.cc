#include "ledger/crypto/derived_key.h"

#include <openssl/err.h>

#include <algorithm>
#include <string_view>

#include "ledger/crypto/private_pem.h"

namespace sanquan {
namespace {

constexpr std::size_t kDerivedSeedBytes = 32;

// OpenSSL computes the public point when it reads an ECPrivateKey (RFC 5915) that has none.
Result<SigningKey> sm2_key_of(ByteView seed) {
    using namespace std::string_view_literals;
    constexpr ByteView kBefore = "\x30\x31\x02\x01\x01\x04\x20"sv;
    constexpr ByteView kCurve = "\xa0\x0a\x06\x08\x2a\x81\x1c\xcf\x55\x01\x82\x2d"sv;
    SecretBytes der(kBefore.size() + seed.size() + kCurve.size());
    auto* const scalar = std::ranges::copy(kBefore, der.data()).out;
    std::ranges::copy(kCurve, std::ranges::copy(seed, scalar).out);
    *scalar &= 0x7f;  // keeps it below the curve's order
    const unsigned char* next = as_octets(der.view());
    const EvpKeyPtr key(d2i_AutoPrivateKey(nullptr, &next, static_cast<long>(der.size())));
    if (!key) {
        ERR_clear_error();
        return fail(Code::kKeyInvalid, "the seed gives no SM2 key");
    }
    return SigningKey::from_pem(write_plain_pem(key.get()).view(), {});
}

}  // namespace

Result<SigningKey> derive_key(KeyAlgorithm algorithm, ByteView seed) {
    if (algorithm == KeyAlgorithm::kEcdsaP256 || seed.size() != kDerivedSeedBytes) {
        return fail(Code::kKeyInvalid, "expected Ed25519 or SM2, and a seed of 32 bytes");
    }
    return algorithm == KeyAlgorithm::kSm2 ? sm2_key_of(seed) : SigningKey::from_seed(seed);
}

}  // namespace sanquan
