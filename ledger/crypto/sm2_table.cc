// OpenSSL has deprecated EC_GROUP_precompute_mult, and offers nothing in its place.
#define OPENSSL_SUPPRESS_DEPRECATED
#include "ledger/crypto/sm2_table.h"

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/obj_mac.h>

#include <array>
#include <utility>

#include "ledger/base/assert.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/ec_signature.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/signature.h"

namespace sanquan {
namespace {

using EcGroupPtr = std::unique_ptr<EC_GROUP, OpensslDeleter<EC_GROUP_free>>;
using EcPointPtr = std::unique_ptr<EC_POINT, OpensslDeleter<EC_POINT_free>>;
using EcSignaturePtr = std::unique_ptr<ECDSA_SIG, OpensslDeleter<ECDSA_SIG_free>>;

constexpr int kSm2NumberBytes = 32;

BignumPtr make_zero() {
    BignumPtr zero(BN_new());
    SANQUAN_ASSERT(zero != nullptr);
    return zero;
}

// OpenSSL takes a lone scalar for a secret and ignores the multiples, unless the cofactor is zero,
// which means unknown. Its setter would replace a zero by a guess, so this clears the number itself.
// A dummy second term would work too, but costs an inversion in each product.
void precompute_for_public_scalars(EC_GROUP* group) {
    SANQUAN_ASSERT(EC_GROUP_precompute_mult(group, nullptr) == 1);
    BN_zero(const_cast<BIGNUM*>(EC_GROUP_get0_cofactor(group)));
}

// The curve, with the multiples of its base point. Never freed, because a worker may still check a
// signature while the process exits.
const EC_GROUP* sm2_group() {
    static const EC_GROUP* const group = [] {
        EC_GROUP* made = EC_GROUP_new_by_curve_name(NID_sm2);
        SANQUAN_ASSERT(made != nullptr);
        precompute_for_public_scalars(made);
        return made;
    }();
    return group;
}

// OpenSSL precomputes only for a generator. The order is prime, so every key can serve as one.
EcGroupPtr group_generated_by(ByteView key) {
    const EC_GROUP* curve = sm2_group();
    EcGroupPtr group(EC_GROUP_dup(curve));
    const EcPointPtr point(EC_POINT_new(curve));
    SANQUAN_ASSERT(group && point);
    SANQUAN_ASSERT(EC_POINT_oct2point(curve, point.get(), as_octets(key), key.size(), nullptr) ==
                   1);
    SANQUAN_ASSERT(EC_GROUP_set_generator(group.get(), point.get(), EC_GROUP_get0_order(curve),
                                          BN_value_one()) == 1);
    precompute_for_public_scalars(group.get());
    return group;
}

// Z = SM3(bits of the identifier || identifier || a || b || base point || key), by section 5.5.
Digest signer_digest(ByteView key) {
    const EC_GROUP* curve = sm2_group();
    const std::array numbers = {make_zero(), make_zero(), make_zero(), make_zero()};
    const auto& [a, b, x, y] = numbers;
    SANQUAN_ASSERT(EC_GROUP_get_curve(curve, nullptr, a.get(), b.get(), nullptr) == 1);
    SANQUAN_ASSERT(EC_POINT_get_affine_coordinates(curve, EC_GROUP_get0_generator(curve), x.get(),
                                                   y.get(), nullptr) == 1);
    constexpr std::size_t kIdBits = 8 * kSm2DefaultSignerId.size();
    Bytes prefix = {static_cast<char>(kIdBits >> 8U), static_cast<char>(kIdBits & 0xffU)};
    prefix.append(kSm2DefaultSignerId);
    for (const BignumPtr& value : numbers) {
        std::array<std::uint8_t, kSm2NumberBytes> octets{};
        SANQUAN_ASSERT(BN_bn2binpad(value.get(), octets.data(), kSm2NumberBytes) ==
                       kSm2NumberBytes);
        prefix.append(as_view(octets.data(), octets.size()));
    }
    return hash(HashAlgorithm::kSm3, {prefix, key.substr(1)});
}

// SECURITY: null unless `der` is the one encoding of its numbers, as the library demands too.
EcSignaturePtr parse_strict_der(ByteView der) {
    if (der.empty() || der.size() > kSignatureBytesMax) {
        return nullptr;
    }
    const unsigned char* cursor = as_octets(der);
    EcSignaturePtr parsed(d2i_ECDSA_SIG(nullptr, &cursor, static_cast<long>(der.size())));
    unsigned char* encoded = nullptr;
    const int size = parsed ? i2d_ECDSA_SIG(parsed.get(), &encoded) : 0;
    const bool is_strict = size > 0 && as_view(encoded, static_cast<std::size_t>(size)) == der;
    OPENSSL_free(encoded);
    if (!is_strict) {
        ERR_clear_error();
        return nullptr;
    }
    return parsed;
}

bool is_in_range(const BIGNUM* value, const BIGNUM* order) {
    return BN_cmp(value, BN_value_one()) >= 0 && BN_cmp(value, order) < 0;
}

// Null if OpenSSL declines. The table then refuses, which leaves the verdict to the library.
EcPointPtr times_generator(const EC_GROUP* group, const BIGNUM* scalar, BN_CTX* scratch) {
    EcPointPtr product(EC_POINT_new(group));
    SANQUAN_ASSERT(product != nullptr);
    if (EC_POINT_mul(group, product.get(), scalar, nullptr, nullptr, scratch) != 1) {
        ERR_clear_error();
        return nullptr;
    }
    return product;
}

}  // namespace

struct Sm2Table::Prepared {
    std::unique_ptr<EC_GROUP, OpensslDeleter<EC_GROUP_free>> group;
    Digest signer;
};

Sm2Table::Sm2Table(ByteView key) : key_(key) {
    if (sm2_check_admissible(key)) {
        prepared_ =
            std::make_unique<const Prepared>(Prepared{group_generated_by(key), signer_digest(key)});
    }
}

Sm2Table::~Sm2Table() = default;

Status Sm2Table::verify(ByteView message, ByteView signature) const {
    if (!prepared_) {
        return sm2_verify(key_, message, signature);
    }
    if (!verify_digest(hash(HashAlgorithm::kSm3, {prepared_->signer.view(), message}), signature)) {
        return fail(Code::kSigInvalid);
    }
    return {};
}

bool Sm2Table::verify_digest(const Digest& digest, ByteView signature) const {
    SANQUAN_ASSERT(prepared_ != nullptr);
    const EcSignaturePtr parsed = parse_strict_der(signature);
    if (!parsed) {
        return false;
    }
    const EC_GROUP* curve = sm2_group();
    const BIGNUM* order = EC_GROUP_get0_order(curve);
    const BIGNUM* r = ECDSA_SIG_get0_r(parsed.get());
    const BIGNUM* s = ECDSA_SIG_get0_s(parsed.get());
    if (!is_in_range(r, order) || !is_in_range(s, order)) {
        return false;
    }
    const BnCtxPtr context(BN_CTX_new());
    BN_CTX* scratch = context.get();
    const BignumPtr t = make_zero();
    SANQUAN_ASSERT(scratch != nullptr && BN_mod_add(t.get(), r, s, order, scratch) == 1);
    // SECURITY: with t = 0, the key would drop out of the equation.
    if (BN_is_zero(t.get()) == 1) {
        return false;
    }
    // (x, y) = s*G + t*P, and r must be e + x modulo the order.
    const EcPointPtr sum = times_generator(curve, s, scratch);
    const EcPointPtr of_key = times_generator(prepared_->group.get(), t.get(), scratch);
    if (!sum || !of_key) {
        return false;
    }
    SANQUAN_ASSERT(EC_POINT_add(curve, sum.get(), sum.get(), of_key.get(), scratch) == 1);
    if (EC_POINT_is_at_infinity(curve, sum.get()) == 1) {
        return false;
    }
    const BignumPtr x = make_zero();
    SANQUAN_ASSERT(EC_POINT_get_affine_coordinates(curve, sum.get(), x.get(), nullptr, scratch) ==
                   1);
    const BignumPtr e(BN_bin2bn(digest.octets.data(), kSm2NumberBytes, nullptr));
    const BignumPtr expected = make_zero();
    SANQUAN_ASSERT(e != nullptr &&
                   BN_mod_add(expected.get(), e.get(), x.get(), order, scratch) == 1);
    return BN_cmp(expected.get(), r) == 0;
}

}  // namespace sanquan
