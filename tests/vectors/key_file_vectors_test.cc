// Goal: a key file opens with the key that PBKDF2 derives, whatever bytes its passphrase has. Method: Crypto++ encrypts
// files under seeded passphrases and salts, and the function that reads every key file opens them.
#include <cryptopp/aes.h>
#include <cryptopp/base64.h>
#include <cryptopp/modes.h>
#include <cryptopp/pwdbased.h>
#include <cryptopp/sha.h>

#include <random>

#include "ledger/crypto/signing_key.h"
#include "tests/support/catch.h"
#include "tests/vectors/vector_support.h"

namespace sanquan::vectors_test {
namespace {

constexpr char kInteger = 0x02;
constexpr char kOctets = 0x04;
constexpr char kSequence = 0x30;

const Bytes kSeed(32, 's');

Bytes unhex(std::string_view text) { return from_hex(text).value(); }

Bytes der(char tag, const Bytes& body) {
    REQUIRE(body.size() < 256);
    const Bytes long_form = body.size() < 128 ? "" : "\x81";
    return Bytes(1, tag) + long_form + static_cast<char>(body.size()) + body;
}

Bytes der_integer(std::int64_t value) {
    Bytes bytes;
    for (; value > 0; value >>= 8) {
        bytes.insert(bytes.begin(), static_cast<char>(value));
    }
    const bool reads_as_negative = (static_cast<unsigned char>(bytes.front()) & 0x80U) != 0;
    return der(kInteger, reads_as_negative ? Bytes(1, '\0') + bytes : bytes);
}

CryptoPP::byte* octets_of(Bytes& bytes) { return reinterpret_cast<CryptoPP::byte*>(bytes.data()); }

Bytes encrypt(const Bytes& key, const Bytes& iv, const Bytes& blocks) {
    Bytes out = blocks + Bytes(16, 16);  // whole blocks get a block of padding
    CryptoPP::CBC_Mode<CryptoPP::AES>::Encryption cipher(as_octets(key), key.size(), as_octets(iv));
    cipher.ProcessData(octets_of(out), octets_of(out), out.size());
    return out;
}

Bytes base64_lines(const Bytes& bytes) {
    CryptoPP::Base64Encoder encoder(nullptr, /*insertLineBreaks=*/true, 64);
    encoder.Put(as_octets(bytes), bytes.size());
    encoder.MessageEnd();
    Bytes text(encoder.MaxRetrievable(), '\0');
    encoder.Get(octets_of(text), text.size());
    return text;
}

// RFC 5958 and 8018: the Ed25519 key of kSeed under PBES2 with PBKDF2-HMAC-SHA256 and AES-CBC, of which `derived` is the key.
Bytes closed_file(const Bytes& derived, const Bytes& salt, std::int64_t iterations) {
    const bool wide = derived.size() >= 32;
    const Bytes iv(16, 'i');
    const Bytes prf = der(kSequence, unhex("06082a864886f70d02090500"));
    const Bytes pbkdf2 =
        der(kSequence, unhex("06092a864886f70d01050c") +
                           der(kSequence, der(kOctets, salt) + der_integer(iterations) + prf));
    const Bytes aes =
        der(kSequence,
            unhex(wide ? "060960864801650304012a" : "0609608648016503040102") + der(kOctets, iv));
    const Bytes pbes2 =
        der(kSequence, unhex("06092a864886f70d01050d") + der(kSequence, pbkdf2 + aes));
    const Bytes plain = unhex("302e020100300506032b657004220420") + kSeed;
    const Bytes file =
        der(kSequence, pbes2 + der(kOctets, encrypt(derived.substr(0, wide ? 32 : 16), iv, plain)));
    return "-----BEGIN ENCRYPTED PRIVATE KEY-----\n" + base64_lines(file) +
           "-----END ENCRYPTED PRIVATE KEY-----\n";
}

Bytes seeded_bytes(std::mt19937& random, std::size_t size) {
    Bytes bytes(size, '\0');
    for (char& byte : bytes) {
        byte = static_cast<char>(random());
    }
    return bytes;
}

TEST_CASE("key files that Crypto++ encrypted open with their passphrase", "[vectors][keys]") {
    const PublicKey key = SigningKey::from_seed(kSeed).value().public_key();
    std::mt19937 random(1);
    // HMAC hashes a passphrase of more than 64 bytes first.
    for (const std::size_t length : {0U, 1U, 8U, 63U, 64U, 65U, 129U, 257U}) {
        for (const unsigned iterations : {1U, 2U, 128U, 4'096U}) {
            CAPTURE(length, iterations);
            Bytes passphrase = seeded_bytes(random, length);
            if (length > 1) {
                passphrase[length / 2] = '\0';  // must not end the passphrase
            }
            const Bytes salt = seeded_bytes(random, 8 + random() % 25);
            Bytes derived(random() % 2 == 0 ? 16U : 32U, '\0');
            CryptoPP::PKCS5_PBKDF2_HMAC<CryptoPP::SHA256>().DeriveKey(
                octets_of(derived), derived.size(), 0, as_octets(passphrase), passphrase.size(),
                as_octets(salt), salt.size(), iterations);
            const Bytes file = closed_file(derived, salt, iterations);
            const auto opened = SigningKey::from_pem(file, passphrase);
            // A key file is never without a passphrase.
            CHECK(opened.has_value() == !passphrase.empty());
            CHECK((!opened || opened->public_key() == key));
            CHECK_FALSE(SigningKey::from_pem(file, passphrase + "x"));
        }
    }
}

}  // namespace
}  // namespace sanquan::vectors_test
