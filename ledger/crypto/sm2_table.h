// Sm2Table: the SignatureTable of an SM2 key, under the default signer identifier (D15).
//
// OpenSSL precomputes the multiples and does all curve arithmetic. The steps around it are ours
// (GB/T 32918.2-2016, 7.1). They do not run in constant time, and must never see a secret.
#pragma once

#include <memory>

#include "ledger/base/ids.h"
#include "ledger/crypto/signature_table.h"

namespace sanquan {

class Sm2Table final : public SignatureTable {
  public:
    // Takes about 80 KiB, and as long as two checks without a table. `key` may be any bytes.
    explicit Sm2Table(ByteView key);
    ~Sm2Table() override;

    [[nodiscard]] Status verify(ByteView message, ByteView signature) const override;

    // The steps after hashing, for an admissible key. Tests call it, because only a chosen digest
    // lets a borderline r or s satisfy the equation.
    [[nodiscard]] bool verify_digest(const Digest& digest, ByteView signature) const;

  private:
    struct Prepared;

    Bytes key_;
    std::unique_ptr<const Prepared> prepared_;  // null unless the key is admissible
};

}  // namespace sanquan
