#include "ledger/crypto/ed25519_table.h"

#include <openssl/bn.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>

#include "ledger/base/assert.h"
#include "ledger/crypto/ed25519.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/signature.h"

namespace sanquan {
namespace {

constexpr unsigned kKeyDigitBits = 6;   // 43 additions
constexpr unsigned kBaseDigitBits = 8;  // 32 additions, and 512 KiB once per process

ed25519::Octets first_octets(ByteView bytes) {
    ed25519::Octets octets{};
    std::copy_n(as_octets(bytes), octets.size(), octets.begin());
    return octets;
}

// Computes H(R || A || M) mod L. Each thread keeps one, so that a check reuses OpenSSL's objects.
class ChallengeHasher {
  public:
    ed25519::Octets challenge(ByteView r, ByteView key, ByteView message) {
        SANQUAN_ASSERT(algorithm_ && context_ && scratch_ && order_ && whole_ && rest_);
        SANQUAN_ASSERT(EVP_DigestInit_ex(context_.get(), algorithm_.get(), nullptr) == 1);
        for (const ByteView part : {r, key, message}) {
            SANQUAN_ASSERT(EVP_DigestUpdate(context_.get(), part.data(), part.size()) == 1);
        }
        std::array<std::uint8_t, 64> digest{};
        SANQUAN_ASSERT(EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr) == 1);
        // SECURITY: reduce fully, because h and h + L differ for a key with a torsion component.
        SANQUAN_ASSERT(BN_lebin2bn(digest.data(), 64, whole_.get()) != nullptr);
        SANQUAN_ASSERT(BN_nnmod(rest_.get(), whole_.get(), order_.get(), scratch_.get()) == 1);
        ed25519::Octets scalar{};
        SANQUAN_ASSERT(BN_bn2lebinpad(rest_.get(), scalar.data(), 32) == 32);
        return scalar;
    }

  private:
    std::unique_ptr<EVP_MD, OpensslDeleter<EVP_MD_free>> algorithm_{
        EVP_MD_fetch(nullptr, "SHA512", nullptr)};
    EvpMdCtxPtr context_{EVP_MD_CTX_new()};
    BnCtxPtr scratch_{BN_CTX_new()};
    BignumPtr order_{BN_lebin2bn(kEd25519Order.data(), 32, nullptr)};
    BignumPtr whole_{BN_new()};
    BignumPtr rest_{BN_new()};
};

}  // namespace

Ed25519Table::Ed25519Table(ByteView key) : key_(key) {
    if (key.size() != kEd25519KeyBytes) {
        return;
    }
    if (const auto point = ed25519::decode_point(first_octets(key))) {
        negated_.emplace(-*point, kKeyDigitBits);
    }
}

Status Ed25519Table::verify(ByteView message, ByteView signature) const {
    SANQUAN_TRY(ed25519_check_form(key_, signature));
    if (!negated_) {
        return fail(Code::kSigInvalid);
    }
    static const ed25519::Multiples base(ed25519::base_point(), kBaseDigitBits);
    thread_local ChallengeHasher hasher;
    const ByteView r = signature.substr(0, 32);
    const ed25519::Point s_times_base = base.add_product({}, first_octets(signature.substr(32)));
    const ed25519::Point expected =
        negated_->add_product(s_times_base, hasher.challenge(r, key_, message));
    if (ed25519::encode(expected) != first_octets(r)) {
        return fail(Code::kSigInvalid);
    }
    return {};
}

}  // namespace sanquan
