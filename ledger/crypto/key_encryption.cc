#include "ledger/crypto/key_encryption.h"

#include <nettle/pbkdf2.h>
#include <openssl/objects.h>
#include <openssl/pkcs12.h>

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string_view>

#include "ledger/base/assert.h"
#include "ledger/crypto/random.h"
#include "ledger/crypto/secret.h"

namespace sanquan {
namespace {

constexpr int kIterations = 100'000;
constexpr int kTestIterations = 1'000;
constexpr std::int64_t kIterationsMax = 2'000'000;
constexpr int kSaltBytes = 16;
constexpr int kCbcBlockBytes = 16;
constexpr std::size_t kCbcKeyBytes = 32;

struct KeyScheme {
    std::unique_ptr<PBE2PARAM, OpensslDeleter<PBE2PARAM_free>> parts;
    std::unique_ptr<PBKDF2PARAM, OpensslDeleter<PBKDF2PARAM_free>> derivation;
    std::int64_t iterations = 0;
};

// BOUND: reads the parameters before any work is done for them.
Result<KeyScheme> read_key_scheme(const X509_ALGOR& algorithm) {
    if (OBJ_obj2nid(algorithm.algorithm) != NID_pbes2) {
        return fail(Code::kKeyInvalid, "only PBES2 encryption is accepted");
    }
    KeyScheme scheme;
    scheme.parts.reset(static_cast<PBE2PARAM*>(
        ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBE2PARAM), algorithm.parameter)));
    if (!scheme.parts || OBJ_obj2nid(scheme.parts->keyfunc->algorithm) != NID_id_pbkdf2) {
        return fail(Code::kKeyInvalid, "only PBKDF2 key derivation is accepted");
    }
    scheme.derivation.reset(static_cast<PBKDF2PARAM*>(
        ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBKDF2PARAM), scheme.parts->keyfunc->parameter)));
    if (!scheme.derivation ||
        ASN1_INTEGER_get_int64(&scheme.iterations, scheme.derivation->iter) != 1 ||
        scheme.iterations < 1 || scheme.iterations > kIterationsMax) {
        return fail(Code::kKeyInvalid, "PBKDF2 iterations must lie between 1 and 2,000,000");
    }
    return scheme;
}

bool is_own_scheme(const KeyScheme& scheme) {
    const PBKDF2PARAM& derivation = *scheme.derivation;
    const X509_ALGOR& cipher = *scheme.parts->encryption;
    return derivation.prf != nullptr &&
           OBJ_obj2nid(derivation.prf->algorithm) == NID_hmacWithSHA256 &&
           derivation.keylength == nullptr && derivation.salt->type == V_ASN1_OCTET_STRING &&
           OBJ_obj2nid(cipher.algorithm) == NID_aes_256_cbc && cipher.parameter != nullptr &&
           cipher.parameter->type == V_ASN1_OCTET_STRING &&
           cipher.parameter->value.octet_string->length == kCbcBlockBytes;
}

// Empty if the padding of a decrypted text is wrong. Nettle derives the key, because OpenSSL 3.0 allocates memory in every
// round. It takes three times as long, which is most of a short command's time and costs an attacker nothing.
SecretBytes apply_own_scheme(const KeyScheme& scheme, ByteView passphrase,
                             const unsigned char* input, int size, bool encrypts) {
    const ASN1_OCTET_STRING& salt = *scheme.derivation->salt->value.octet_string;
    SecretBytes key(kCbcKeyBytes);
    nettle_pbkdf2_hmac_sha256(
        passphrase.size(), as_octets(passphrase), static_cast<unsigned>(scheme.iterations),
        static_cast<std::size_t>(salt.length), salt.data, key.size(), octets_of(key.data()));
    const std::unique_ptr<EVP_CIPHER_CTX, OpensslDeleter<EVP_CIPHER_CTX_free>> cipher(
        EVP_CIPHER_CTX_new());
    const unsigned char* vector = scheme.parts->encryption->parameter->value.octet_string->data;
    SANQUAN_ASSERT(cipher &&
                   EVP_CipherInit_ex(cipher.get(), EVP_aes_256_cbc(), nullptr,
                                     octets_of(key.data()), vector, encrypts ? 1 : 0) == 1);
    SecretBytes output(static_cast<std::size_t>(size) + kCbcBlockBytes);
    int body = 0;
    int tail = 0;
    if (EVP_CipherUpdate(cipher.get(), octets_of(output.data()), &body, input, size) != 1 ||
        EVP_CipherFinal_ex(cipher.get(), octets_of(output.data()) + body, &tail) != 1) {
        return {};
    }
    output.shrink(static_cast<std::size_t>(body) + static_cast<std::size_t>(tail));
    return output;
}

// Every command opens a key, and without SHA instructions that is most of what a test's command costs.
// SECURITY: such a file is only as safe as its passphrase is random, so nothing but this explicit request makes one.
int iterations_of_new_file() {
    const char* const wish = std::getenv("SANQUAN_TEST_KEYS");
    return wish != nullptr && std::string_view(wish) == "1" ? kTestIterations : kIterations;
}

}  // namespace

X509SigPtr encrypt_key(const PKCS8_PRIV_KEY_INFO& key, ByteView passphrase) {
    Bytes salt = random_bytes(kSaltBytes);
    const std::unique_ptr<X509_ALGOR, OpensslDeleter<X509_ALGOR_free>> algorithm(
        PKCS5_pbe2_set_iv(EVP_aes_256_cbc(), iterations_of_new_file(), octets_of(salt.data()),
                          kSaltBytes, nullptr, NID_hmacWithSHA256));  // with a random vector
    const int size = i2d_PKCS8_PRIV_KEY_INFO(&key, nullptr);
    X509SigPtr encrypted(X509_SIG_new());
    SANQUAN_ASSERT(algorithm && size > 0 && encrypted);
    const auto scheme = read_key_scheme(*algorithm);
    SecretBytes plain(static_cast<std::size_t>(size));
    unsigned char* end = octets_of(plain.data());
    SANQUAN_ASSERT(scheme && is_own_scheme(*scheme) && i2d_PKCS8_PRIV_KEY_INFO(&key, &end) == size);
    const SecretBytes text =
        apply_own_scheme(*scheme, passphrase, as_octets(plain.view()), size, /*encrypts=*/true);
    X509_ALGOR* its_algorithm = nullptr;
    ASN1_OCTET_STRING* its_text = nullptr;
    X509_SIG_getm(encrypted.get(), &its_algorithm, &its_text);
    SANQUAN_ASSERT(!text.empty() && X509_ALGOR_copy(its_algorithm, algorithm.get()) == 1 &&
                   ASN1_OCTET_STRING_set(its_text, as_octets(text.view()),
                                         static_cast<int>(text.size())) == 1);
    return encrypted;
}

Result<Pkcs8Ptr> decrypt_key(const X509_SIG& encrypted, ByteView passphrase) {
    const X509_ALGOR* algorithm = nullptr;
    const ASN1_OCTET_STRING* text = nullptr;
    X509_SIG_get0(&encrypted, &algorithm, &text);
    SANQUAN_TRY_ASSIGN(const KeyScheme scheme, read_key_scheme(*algorithm));
    Pkcs8Ptr key;
    if (!is_own_scheme(scheme)) {
        key.reset(
            PKCS8_decrypt(&encrypted, passphrase.data(), static_cast<int>(passphrase.size())));
    } else if (const SecretBytes plain = apply_own_scheme(scheme, passphrase, text->data,
                                                          text->length, /*encrypts=*/false);
               !plain.empty()) {
        const unsigned char* at = as_octets(plain.view());
        key.reset(d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, static_cast<long>(plain.size())));
    }
    if (!key) {
        return fail(Code::kBadPassphrase, "the passphrase does not open this key");
    }
    return key;
}

}  // namespace sanquan
