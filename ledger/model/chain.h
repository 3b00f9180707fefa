// What identifies a chain and never changes during its life.
#pragma once

#include "ledger/base/ids.h"
#include "ledger/crypto/digest.h"

namespace sanquan {

// The profile stands in the genesis file; certificates and vouchers of a demo chain say so.
enum class ChainProfile : std::uint8_t {
    kProduction,  // periods count working days
    kDemo,        // periods count seconds
};

// The algorithms of keys and of the digests that parties compute. suite.h has more.
enum class Suite : std::uint8_t {
    kStandard,  // SHA-256, whatever the chain's own hash is
    kSm,        // SM2 and SM3 alone
};

struct Chain {
    ChainId id;
    HashAlgorithm hash = HashAlgorithm::kSha256;
    ChainProfile profile = ChainProfile::kProduction;
    // A genesis head does not say it, so a chain from a voucher always has the standard one.
    Suite suite = Suite::kStandard;

    // The hash of files, evidence, documents and whatever else a party names by its digest.
    [[nodiscard]] HashAlgorithm content_hash() const {
        return suite == Suite::kSm ? HashAlgorithm::kSm3 : HashAlgorithm::kSha256;
    }
};

}  // namespace sanquan
