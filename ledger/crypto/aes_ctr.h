// AES-256 in counter mode, at any place of one stream whose counter begins at 0. One thread at a time.
//
// SECURITY: a key must never cover different bytes at the same offset. The mode authenticates nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "ledger/base/ids.h"

struct evp_cipher_ctx_st;

namespace sanquan {

inline constexpr std::size_t kAesBlockBytes = 16;

using AesKey = TypedDigest<struct AesKeyTag>;

class AesCtr {
  public:
    explicit AesCtr(const AesKey& key);

    // Appends `bytes` to `out`, encrypted or decrypted as the stream's part at `offset`, a multiple of kAesBlockBytes.
    void append(std::uint64_t offset, ByteView bytes, Bytes& out);

  private:
    std::unique_ptr<evp_cipher_ctx_st, void (*)(evp_cipher_ctx_st*)> context_;
};

}  // namespace sanquan
