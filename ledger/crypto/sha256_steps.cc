// Only the low-level SHA256_* functions let a caller read and set the state.
#define OPENSSL_SUPPRESS_DEPRECATED
#include "ledger/crypto/sha256_steps.h"

#include <openssl/sha.h>

namespace sanquan {
namespace {

Sha256State state_in(const SHA256_CTX& context) {
    Sha256State state;
    for (std::size_t i = 0; i < state.octets.size(); ++i) {
        state.octets[i] = static_cast<std::uint8_t>(context.h[i / 4] >> (24U - (8U * (i % 4))));
    }
    return state;
}

SHA256_CTX resumed_context(const Sha256State& state, std::uint64_t hashed) {
    SHA256_CTX context{};
    SHA256_Init(&context);
    for (std::size_t i = 0; i < state.octets.size(); ++i) {
        context.h[i / 4] = (context.h[i / 4] << 8U) | state.octets[i];
    }
    context.Nl = static_cast<SHA_LONG>(hashed << 3U);
    context.Nh = static_cast<SHA_LONG>(hashed >> 29U);
    return context;
}

}  // namespace

Sha256State sha256_start() {
    SHA256_CTX context{};
    SHA256_Init(&context);
    return state_in(context);
}

Sha256State sha256_step(const Sha256State& before, ByteView blocks) {
    SANQUAN_ASSERT(blocks.size() % kSha256BlockBytes == 0);
    SHA256_CTX context = resumed_context(before, 0);
    SHA256_Update(&context, blocks.data(), blocks.size());
    return state_in(context);
}

Sha256State sha256_last_step(const Sha256State& before, std::uint64_t hashed, ByteView rest) {
    SANQUAN_ASSERT(hashed % kSha256BlockBytes == 0);
    SHA256_CTX context = resumed_context(before, hashed);
    SHA256_Update(&context, rest.data(), rest.size());
    Sha256State digest;
    SHA256_Final(digest.octets.data(), &context);
    return digest;
}

}  // namespace sanquan
