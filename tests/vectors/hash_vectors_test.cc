// Goal: SM3 and SHA-256 are right at every padding boundary. Method: seeded messages of 0 to 300 bytes, hashed by the
// node, by Crypto++ and by OpenSSL.
#include <cryptopp/sha.h>
#include <cryptopp/sm3.h>
#include <openssl/evp.h>

#include <array>
#include <random>

#include "tests/support/catch.h"
#include "tests/vectors/vector_support.h"

namespace sanquan::vectors_test {
namespace {

template <typename CryptoppHash>
void check_digest(const char* algorithm, const Bytes& message) {
    CAPTURE(algorithm, message.size());
    const std::string ours =
        text_of(ask({{"op", "hash"}, {"alg", algorithm}, {"msg", to_hex(message)}}), "out");
    std::array<unsigned char, 32> cryptopp{};
    CryptoppHash().CalculateDigest(cryptopp.data(), as_octets(message), message.size());
    CHECK(ours == to_hex(as_view(cryptopp.data(), cryptopp.size())));
    std::array<unsigned char, 32> openssl{};
    REQUIRE(EVP_Q_digest(nullptr, algorithm, nullptr, message.data(), message.size(),
                         openssl.data(), nullptr) == 1);
    CHECK(openssl == cryptopp);
}

TEST_CASE("digests agree with Crypto++ and OpenSSL", "[vectors][sm3]") {
    std::mt19937 random(1);
    for (Bytes message; message.size() <= 300; message.push_back(static_cast<char>(random()))) {
        check_digest<CryptoPP::SM3>("sm3", message);
        check_digest<CryptoPP::SHA256>("sha256", message);
    }
}

}  // namespace
}  // namespace sanquan::vectors_test
