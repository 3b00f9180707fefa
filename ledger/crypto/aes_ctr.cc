#include "ledger/crypto/aes_ctr.h"

#include <openssl/evp.h>

#include <array>
#include <limits>

#include "ledger/crypto/openssl_ptr.h"

namespace sanquan {

AesCtr::AesCtr(const AesKey& key) : context_(EVP_CIPHER_CTX_new(), &EVP_CIPHER_CTX_free) {
    SANQUAN_ASSERT(context_ != nullptr);
    SANQUAN_ASSERT(EVP_EncryptInit_ex(context_.get(), EVP_aes_256_ctr(), nullptr, key.octets.data(),
                                      nullptr) == 1);
}

void AesCtr::append(std::uint64_t offset, ByteView bytes, Bytes& out) {
    SANQUAN_ASSERT(offset % kAesBlockBytes == 0 && bytes.size() <= std::numeric_limits<int>::max());
    std::array<std::uint8_t, kAesBlockBytes> counter{};
    const std::uint64_t block = offset / kAesBlockBytes;
    for (std::size_t i = 0; i < sizeof block; ++i) {
        counter[counter.size() - 1 - i] = static_cast<std::uint8_t>(block >> (8U * i));
    }
    const std::size_t start = out.size();
    out.resize(start + bytes.size());
    int written = 0;
    SANQUAN_ASSERT(EVP_EncryptInit_ex(context_.get(), nullptr, nullptr, nullptr, counter.data()) ==
                   1);
    SANQUAN_ASSERT(EVP_EncryptUpdate(context_.get(), octets_of(out.data() + start), &written,
                                     as_octets(bytes), static_cast<int>(bytes.size())) == 1);
}

}  // namespace sanquan
