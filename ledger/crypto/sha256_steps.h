// SHA-256 of a long message in steps, each of which can be repeated alone from the state before it. Stateless; any thread.
#pragma once

#include <cstddef>
#include <cstdint>

#include "ledger/base/ids.h"

namespace sanquan {

inline constexpr std::size_t kSha256BlockBytes = 64;

// The eight words between two blocks, big-endian. After the last step it is the digest.
using Sha256State = TypedDigest<struct Sha256StateTag>;

Sha256State sha256_start();

// The state after `blocks`, whose size is a multiple of kSha256BlockBytes.
Sha256State sha256_step(const Sha256State& before, ByteView blocks);

// The digest of a message that has `hashed` bytes, in whole blocks, before `rest`. The padding covers the whole length.
Sha256State sha256_last_step(const Sha256State& before, std::uint64_t hashed, ByteView rest);

}  // namespace sanquan
