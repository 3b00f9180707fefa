#include "ledger/crypto/frequent_signers.h"

#include <utility>

#include "ledger/crypto/ed25519_table.h"

namespace sanquan {

std::shared_ptr<const Ed25519Table> make_table(ByteView key) {
    return std::make_shared<const Ed25519Table>(key);
}

Status FrequentSigners::verify(const PublicKey& key, ByteView message, ByteView signature) {
    if (key.algorithm != KeyAlgorithm::kEd25519 || alarm_.is_raised()) {
        return sanquan::verify(key, message, signature);
    }
    const auto table = table_of(key.bytes);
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
    if (verdict && count(key.bytes)) {
        build_table(key.bytes);
    }
    return verdict;
}

std::shared_ptr<const Ed25519Table> FrequentSigners::table_of(const Bytes& key) const {
    const std::lock_guard lock(mutex_);
    const auto found = signers_.find(key);
    return found == signers_.end() ? nullptr : found->second.table;
}

bool FrequentSigners::count(const Bytes& key) {
    const std::lock_guard lock(mutex_);
    if (signatures_ >= period_signatures_) {
        std::erase_if(signers_, [](const auto& entry) {
            return entry.second.signatures < kSignaturesPerTable;
        });
        for (auto& entry : signers_) {
            entry.second.signatures = 0;
        }
        signatures_ = 0;
    }
    ++signatures_;
    Signer& signer = signers_[key];
    ++signer.signatures;
    return signer.signatures == kSignaturesPerTable && !signer.table;
}

void FrequentSigners::build_table(const Bytes& key) {
    // Other threads go on checking while this one builds.
    auto table = maker_(key);
    const std::lock_guard lock(mutex_);
    if (const auto found = signers_.find(key); found != signers_.end()) {
        found->second.table = std::move(table);
    }
}

}  // namespace sanquan
