#include "ledger/crypto/private_pem.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <string_view>

#include "ledger/base/assert.h"
#include "ledger/crypto/key_encryption.h"

namespace sanquan {
namespace {

constexpr std::size_t kPemBytesMax = 16U << 10U;

// One PEM block, its parts freed (and wiped: it may hold a plain key).
struct PemBlock {
    char* name = nullptr;
    char* header = nullptr;
    unsigned char* data = nullptr;
    long size = 0;

    PemBlock() = default;
    PemBlock(const PemBlock&) = delete;
    PemBlock& operator=(const PemBlock&) = delete;
    ~PemBlock() {
        OPENSSL_free(name);
        OPENSSL_free(header);
        OPENSSL_clear_free(data, static_cast<std::size_t>(size));
    }
};

Result<Pkcs8Ptr> decrypt(const PemBlock& block, ByteView passphrase) {
    const unsigned char* at = block.data;
    const X509SigPtr sealed(d2i_X509_SIG(nullptr, &at, block.size));
    if (!sealed || at != block.data + block.size) {
        return fail(Code::kKeyInvalid, "damaged EncryptedPrivateKeyInfo");
    }
    return decrypt_key(*sealed, passphrase);
}

Result<Pkcs8Ptr> open_block(const PemBlock& block, ByteView passphrase) {
    if (block.header != nullptr && *block.header != '\0') {
        return fail(Code::kKeyInvalid, "PEM header fields are not accepted");
    }
    const std::string_view name(block.name);
    if (name == PEM_STRING_PKCS8 && !passphrase.empty()) {
        return decrypt(block, passphrase);
    }
    if (name == PEM_STRING_PKCS8INF && passphrase.empty()) {
        const unsigned char* at = block.data;
        Pkcs8Ptr info(d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, block.size));
        if (!info || at != block.data + block.size) {
            return fail(Code::kKeyInvalid, "damaged PrivateKeyInfo");
        }
        return info;
    }
    return fail(Code::kKeyInvalid, passphrase.empty()
                                       ? "expected an unencrypted PKCS#8 block (PRIVATE KEY)"
                                       : "expected an ENCRYPTED PRIVATE KEY block");
}

Result<EvpKeyPtr> parse(ByteView pem, ByteView passphrase) {
    const BioPtr bio = memory_bio(pem.data(), pem.size());
    SANQUAN_ASSERT(bio != nullptr);
    PemBlock block;
    if (PEM_read_bio(bio.get(), &block.name, &block.header, &block.data, &block.size) != 1) {
        return fail(Code::kKeyInvalid, "no PEM block");
    }
    SANQUAN_TRY_ASSIGN(const Pkcs8Ptr info, open_block(block, passphrase));
    EvpKeyPtr key(EVP_PKCS82PKEY(info.get()));
    if (!key) {
        return fail(Code::kKeyInvalid, "the PKCS#8 block holds no key that is known here");
    }
    return key;
}

BioPtr secret_bio() {
    BioPtr bio(BIO_new(BIO_s_secmem()));
    SANQUAN_ASSERT(bio != nullptr);
    return bio;
}

}  // namespace

Result<EvpKeyPtr> read_private_pem(ByteView pem, ByteView passphrase) {
    if (pem.size() > kPemBytesMax) {
        return fail(Code::kKeyInvalid, "a key file has at most 16 KiB");
    }
    auto key = parse(pem, passphrase);
    ERR_clear_error();
    return key;
}

Bytes write_encrypted_pem(const EVP_PKEY* key, ByteView passphrase) {
    SANQUAN_ASSERT(!passphrase.empty());
    const Pkcs8Ptr info(EVP_PKEY2PKCS8(key));
    SANQUAN_ASSERT(info != nullptr);
    const X509SigPtr sealed = encrypt_key(*info, passphrase);
    const BioPtr bio(BIO_new(BIO_s_mem()));
    SANQUAN_ASSERT(sealed && bio && PEM_write_bio_PKCS8(bio.get(), sealed.get()) == 1);
    char* text = nullptr;
    const long size = BIO_get_mem_data(bio.get(), &text);
    return {text, static_cast<std::size_t>(size)};
}

SecretBytes write_plain_pem(const EVP_PKEY* key) {
    const BioPtr bio = secret_bio();
    SANQUAN_ASSERT(
        PEM_write_bio_PKCS8PrivateKey(bio.get(), key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
    char* text = nullptr;
    const long size = BIO_get_mem_data(bio.get(), &text);
    return SecretBytes(ByteView(text, static_cast<std::size_t>(size)));
}

}  // namespace sanquan
