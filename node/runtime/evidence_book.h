// The proofs of misbehaviour that this process has seen. The consensus strand writes, and any thread reads.
#pragma once

#include <mutex>
#include <vector>

#include "consensus/effects.h"
#include "node/ledger_service.h"
#include "node/runtime/epoch_membership.h"

namespace sanquan::node {

class EvidenceBook {
  public:
    // Logs the proof with the signer's name, and keeps the first of each signer and kind.
    void add(const consensus::Evidence& evidence, const EpochMembership& membership);
    [[nodiscard]] std::vector<EvidenceEntry> entries() const;

  private:
    mutable std::mutex mutex_;
    std::vector<EvidenceEntry> entries_;  // BOUND: validators' names times kinds
};

}  // namespace sanquan::node
