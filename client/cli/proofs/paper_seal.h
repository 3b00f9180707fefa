// The seal of a page: a member's signature of every byte before the last line (docs/reference/proof-of-right.md). No I/O.
//
// Vouchers tie the key to its organisation. Nothing goes onto the ledger, so any member can seal under any rules version.
#pragma once

#include <optional>
#include <string>

#include "ledger/codec/common.pb.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::cli {

struct SignerVouchers {
    Bytes organisation;
    Bytes key;
};

struct PaperSigner {
    std::string id;
    wire::Text name;
    PublicKey key;
    bool is_limited = false;  // the key is an employee's or a server's
    VerifiedFact basis;       // at whose block the key was in force
};

// The errors of `check`; kProofInvalid unless the key was the organisation's and in force.
Result<PaperSigner> verify_signer(const SignerVouchers& vouchers, const VoucherCheck& check);

// The page with its seal. Only a key in a device can fail.
Result<std::string> seal_paper(std::string page, const SignerVouchers& vouchers,
                               const ChainId& chain, const SigningKey& key);

// Nothing for a page without a seal. As verify_signer, and kProofInvalid for any change after signing.
Result<std::optional<PaperSigner>> verify_paper_seal(ByteView file, const VoucherCheck& check);

}  // namespace sanquan::cli
