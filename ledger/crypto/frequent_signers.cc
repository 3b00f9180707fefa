#include "ledger/crypto/frequent_signers.h"

#include <utility>

#include "ledger/base/assert.h"
#include "ledger/crypto/ed25519_table.h"
#include "ledger/crypto/sm2_table.h"

namespace sanquan {

std::shared_ptr<const SignatureTable> make_table(const PublicKey& key) {
    if (key.algorithm == KeyAlgorithm::kSm2) {
        return std::make_shared<const Sm2Table>(key.bytes);
    }
    SANQUAN_ASSERT(key.algorithm == KeyAlgorithm::kEd25519);
    return std::make_shared<const Ed25519Table>(key.bytes);
}

Status FrequentSigners::verify(const PublicKey& key, ByteView message, ByteView signature) {
    const bool has_tables =
        key.algorithm == KeyAlgorithm::kEd25519 || key.algorithm == KeyAlgorithm::kSm2;
    if (!has_tables || alarm_.is_raised()) {
        return sanquan::verify(key, message, signature);
    }
    const auto table = table_of(key);
    Status verdict;
    if (!table || !table->verify(message, signature)) {
        verdict = sanquan::verify(key, message, signature);
        if (table && verdict) {
            // SECURITY: anybody may read the reason, so it leaves out the message.
            alarm_.raise("the table of key " + to_hex(key.bytes) +
                         " refused a signature that the library accepts: " + to_hex(signature));
            return verdict;
        }
    }
    if (verdict && count(key)) {
        build_table(key);
    }
    return verdict;
}

std::shared_ptr<const SignatureTable> FrequentSigners::table_of(const PublicKey& key) const {
    const std::lock_guard lock(mutex_);
    const auto found = signers_.find(key);
    return found == signers_.end() ? nullptr : found->second.table;
}

bool FrequentSigners::count(const PublicKey& key) {
    const std::lock_guard lock(mutex_);
    if (signatures_ >= period_signatures_) {
        begin_period();
    }
    ++signatures_;
    Signer& signer = signers_[key];
    ++signer.signatures;
    if (key.algorithm == KeyAlgorithm::kSm2 && signer.signatures == kSignaturesPerSeat &&
        !signer.has_slot && free_slots_ > 0) {
        --free_slots_;
        signer.has_slot = true;
        return !signer.table;
    }
    return signer.signatures == kSignaturesPerTable && !signer.table;
}

void FrequentSigners::begin_period() {
    for (auto entry = signers_.begin(); entry != signers_.end();) {
        Signer& signer = entry->second;
        if (signer.signatures >= (signer.has_slot ? 1 : kSignaturesPerTable)) {
            signer.signatures = 0;
            ++entry;
        } else {
            free_slots_ += signer.has_slot ? 1U : 0U;
            entry = signers_.erase(entry);
        }
    }
    signatures_ = 0;
}

void FrequentSigners::build_table(const PublicKey& key) {
    // Other threads go on checking while this one builds.
    auto table = maker_(key);
    const std::lock_guard lock(mutex_);
    if (const auto found = signers_.find(key); found != signers_.end()) {
        found->second.table = std::move(table);
    }
}

}  // namespace sanquan
