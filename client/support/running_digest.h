// The digest of a salt and of bytes that arrive piece by piece: a file's fingerprint. One thread at a time.
#pragma once

#include <openssl/evp.h>

#include <memory>

#include "ledger/base/assert.h"
#include "ledger/base/bytes.h"
#include "ledger/crypto/digest.h"

namespace sanquan::inline support {

class RunningDigest {
  public:
    explicit RunningDigest(HashAlgorithm algorithm, ByteView salt = {}) {
        const EVP_MD* kind = algorithm == HashAlgorithm::kSm3 ? EVP_sm3() : EVP_sha256();
        SANQUAN_ASSERT(state_ != nullptr && EVP_DigestInit_ex(state_.get(), kind, nullptr) == 1);
        add(salt);
    }

    void add(ByteView bytes) {
        SANQUAN_ASSERT(EVP_DigestUpdate(state_.get(), bytes.data(), bytes.size()) == 1);
    }

    // Of the bytes so far. More may follow.
    [[nodiscard]] Digest digest() const {
        const State copy(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
        Digest result;
        SANQUAN_ASSERT(EVP_MD_CTX_copy_ex(copy.get(), state_.get()) == 1 &&
                       EVP_DigestFinal_ex(copy.get(), result.octets.data(), nullptr) == 1);
        return result;
    }

  private:
    using State = std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)>;

    State state_{EVP_MD_CTX_new(), &EVP_MD_CTX_free};
};

}  // namespace sanquan::inline support
