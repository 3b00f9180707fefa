// SignatureTable: what is precomputed for one public key, to speed up its checks (D15).
//
// FrequentSigners decides which keys get one. A table never changes, so threads may share it.
#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan {

class SignatureTable {
  public:
    virtual ~SignatureTable() = default;

    // Answers exactly as verify() of signature.h does for this key, with the same code and text.
    [[nodiscard]] virtual Status verify(ByteView message, ByteView signature) const = 0;
};

}  // namespace sanquan
