// Ed25519Table: the precomputed multiples of one public key, which speed up its checks (D15).
#pragma once

#include <optional>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/ed25519_point.h"
#include "ledger/crypto/signature_table.h"

namespace sanquan {

class Ed25519Table final : public SignatureTable {
  public:
    // Takes 172 KiB, and as long as about ten checks without a table. `key` may be any bytes.
    explicit Ed25519Table(ByteView key);

    [[nodiscard]] Status verify(ByteView message, ByteView signature) const override;

  private:
    Bytes key_;
    std::optional<ed25519::Multiples> negated_;  // of -A; absent when the key is not a point
};

}  // namespace sanquan
