// Goal: an SM2 table answers exactly as OpenSSL's own verification does (D15). Method: both judge
// damaged signatures and keys, and borderline numbers with a digest that makes the equation hold.
#include "ledger/crypto/sm2_table.h"

#include <openssl/ec.h>
#include <openssl/err.h>

#include <vector>

#include "ledger/crypto/ec_signature.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/signing_key.h"
#include "tests/support/catch.h"

namespace sanquan::sm2_test {
namespace {

bool agreed(const Sm2Table& table, ByteView key, ByteView message, ByteView signature) {
    INFO(to_hex(key) << " " << to_hex(signature));
    ERR_clear_error();
    const Status ours = table.verify(message, signature);
    CHECK(ERR_peek_error() == 0);  // A leftover would confuse TLS on this thread.
    const Status library = sm2_verify(key, message, signature);
    CHECK((ours ? "" : to_string(ours.error())) == (library ? "" : to_string(library.error())));
    return ours.has_value();
}

Bytes tagged(char tag, const Bytes& body) {
    return Bytes{tag, static_cast<char>(body.size())} + body;
}
Bytes der(const Bytes& r, const Bytes& s) { return tagged(0x30, tagged(2, r) + tagged(2, s)); }

Bytes big_endian(const BIGNUM* value, int size) {
    Bytes bytes(static_cast<std::size_t>(size), '\0');
    REQUIRE(BN_bn2binpad(value, octets_of(bytes.data()), size) == size);
    return bytes;
}

Bytes shortest(const BIGNUM* value) { return big_endian(value, (BN_num_bits(value) / 8) + 1); }

// A key whose secret is a chosen number.
class ChosenKey {
  public:
    explicit ChosenKey(const BIGNUM* secret) {
        REQUIRE(EC_POINT_mul(curve_.get(), point_.get(), secret, nullptr, nullptr, nullptr) == 1);
        REQUIRE(EC_POINT_point2oct(curve_.get(), point_.get(), POINT_CONVERSION_UNCOMPRESSED,
                                   octets_of(bytes_.data()), bytes_.size(),
                                   nullptr) == bytes_.size());
        REQUIRE(EVP_PKEY_set1_encoded_public_key(key_.get(), as_octets(bytes_), bytes_.size()) ==
                1);
    }

    [[nodiscard]] const Bytes& bytes() const { return bytes_; }

    // e = r - x(s*G + (r + s)*P), where infinity counts as x = 0.
    [[nodiscard]] Digest fitting_digest(const BIGNUM* r, const BIGNUM* s) const {
        const BnCtxPtr scratch(BN_CTX_new());
        const BignumPtr t(BN_new());
        const BignumPtr x(BN_new());
        const Point sum(EC_POINT_new(curve_.get()));
        REQUIRE(BN_add(t.get(), r, s) == 1);
        REQUIRE(EC_POINT_mul(curve_.get(), sum.get(), s, point_.get(), t.get(), nullptr) == 1);
        if (EC_POINT_is_at_infinity(curve_.get(), sum.get()) == 0) {
            REQUIRE(EC_POINT_get_affine_coordinates(curve_.get(), sum.get(), x.get(), nullptr,
                                                    nullptr) == 1);
        }
        REQUIRE(BN_mod_sub(x.get(), r, x.get(), EC_GROUP_get0_order(curve_.get()), scratch.get()) ==
                1);
        Digest digest;
        REQUIRE(BN_bn2binpad(x.get(), digest.octets.data(), 32) == 32);
        return digest;
    }

    [[nodiscard]] bool library_accepts(const Digest& digest, ByteView signature) const {
        const EvpKeyCtxPtr context(EVP_PKEY_CTX_new_from_pkey(nullptr, key_.get(), nullptr));
        REQUIRE(EVP_PKEY_verify_init(context.get()) == 1);
        const int verdict = EVP_PKEY_verify(context.get(), as_octets(signature), signature.size(),
                                            digest.octets.data(), digest.octets.size());
        ERR_clear_error();
        return verdict == 1;
    }

  private:
    using Point = std::unique_ptr<EC_POINT, OpensslDeleter<EC_POINT_free>>;

    std::unique_ptr<EC_GROUP, OpensslDeleter<EC_GROUP_free>> curve_{
        EC_GROUP_new_by_curve_name(NID_sm2)};
    Point point_{EC_POINT_new(curve_.get())};
    Bytes bytes_ = Bytes(kEcPointBytes, '\0');
    EvpKeyPtr key_{EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2")};
};

BignumPtr parsed(const std::string& hex) {
    BIGNUM* value = nullptr;
    REQUIRE(BN_hex2bn(&value, hex.c_str()) > 0);
    return BignumPtr(value);
}

// The order itself ends in 3.
std::string near_order(char last_digit) {
    return std::string("fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d5412") +
           last_digit;
}

TEST_CASE("an SM2 table accepts honest signatures, and only for their message and key",
          "[crypto][sm2_table]") {
    const SigningKey other = SigningKey::generate(KeyAlgorithm::kSm2);
    for (std::size_t i = 0; i < 32; ++i) {
        const SigningKey key = SigningKey::generate(KeyAlgorithm::kSm2);
        const Bytes& point = key.public_key().bytes;
        const Sm2Table table(point);
        const Bytes message(i * i, 'm');
        CHECK(agreed(table, point, message, key.sign(message)));
        CHECK_FALSE(agreed(table, point, message + '\0', key.sign(message)));
        CHECK_FALSE(agreed(table, point, message, other.sign(message)));
    }
}

TEST_CASE("an SM2 table refuses every other spelling of a signature", "[crypto][sm2_table]") {
    const SigningKey key = SigningKey::generate(KeyAlgorithm::kSm2);
    const Bytes& point = key.public_key().bytes;
    const Sm2Table table(point);
    Bytes good;
    while (good.size() != 72) {  // Both numbers then begin with a zero that keeps them positive.
        good = key.sign("signed");
    }
    const Bytes r = good.substr(4, 33);
    const Bytes s = good.substr(39);
    const Bytes body = good.substr(2);
    REQUIRE(agreed(table, point, "signed", der(r, s)));
    std::vector<Bytes> bad = {good + '\0',
                              good + good,
                              der(s, r),
                              der('\0' + r, s),
                              der(r, '\0' + s),
                              der(r.substr(1), s),
                              der(r, s.substr(1)),
                              der("", s),
                              der(r, ""),
                              r.substr(1) + s.substr(1),
                              tagged(0x30, body + tagged(2, "\x01")),
                              tagged(0x30, "\x02\x81" + body.substr(1)),
                              "\x30\x81" + good.substr(1),
                              "\x30\x80" + body + Bytes(2, '\0')};
    for (std::size_t i = 0; i < good.size(); ++i) {
        bad.push_back(good.substr(0, i));
        for (int bit = 0; bit < 8; ++bit) {
            bad.emplace_back(good)[i] = static_cast<char>(good[i] ^ (1 << bit));
        }
    }
    for (const Bytes& signature : bad) {
        CHECK_FALSE(agreed(table, point, "signed", signature));
    }
}

TEST_CASE("an SM2 table judges unusual keys as the library does", "[crypto][sm2_table]") {
    const SigningKey key = SigningKey::generate(KeyAlgorithm::kSm2);
    const Bytes& point = key.public_key().bytes;
    const Bytes signature = key.sign("signed");
    const int parity = point.back() & 1;
    const Bytes compressed = static_cast<char>(2 + parity) + point.substr(1, 32);
    const Bytes hybrid = static_cast<char>(6 + parity) + point.substr(1);
    CHECK(agreed(Sm2Table(compressed), compressed, "signed", signature));
    for (const Bytes& bad : {Bytes(), Bytes(1, '\0'), hybrid, point + '\0', point.substr(0, 64),
                             '\x04' + Bytes(64, '\0'), '\x04' + Bytes(64, '\xff'),
                             SigningKey::generate(KeyAlgorithm::kEcdsaP256).public_key().bytes}) {
        CHECK_FALSE(agreed(Sm2Table(bad), bad, "signed", signature));
    }
}

// With the secret 1, (r, s) = (2, -1) sums to infinity. With 2, (1, -2) adds a point to itself.
TEST_CASE("an SM2 table and the library agree on borderline numbers", "[crypto][sm2_table]") {
    const std::vector<std::string> numbers = {"0",
                                              "1",
                                              "2",
                                              "100",
                                              '8' + std::string(63, '0'),
                                              '7' + std::string(63, 'f'),
                                              near_order('1'),
                                              near_order('2'),
                                              near_order('3'),
                                              near_order('4'),
                                              std::string(64, 'f')};
    std::size_t accepted = 0;
    for (const std::string& secret :
         {std::string("1"), std::string("2"), near_order('2'), std::string(64, 'a')}) {
        const ChosenKey key(parsed(secret).get());
        const Sm2Table table(key.bytes());
        for (const std::string& r : numbers) {
            for (const std::string& s : numbers) {
                INFO("secret " << secret << ", r " << r << ", s " << s);
                const Digest digest = key.fitting_digest(parsed(r).get(), parsed(s).get());
                const Bytes signature = der(shortest(parsed(r).get()), shortest(parsed(s).get()));
                const bool is_accepted = table.verify_digest(digest, signature);
                CHECK(is_accepted == key.library_accepts(digest, signature));
                accepted += is_accepted ? 1U : 0U;
            }
        }
    }
    // Seven numbers are in range. Four pairs give t = 0, and two give infinity with the secret 1.
    CHECK(accepted == (4 * ((7 * 7) - 4)) - 2);
}

}  // namespace
}  // namespace sanquan::sm2_test
