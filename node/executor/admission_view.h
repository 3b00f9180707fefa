// The state as admission reads it, in the intake and when a block is built or checked.
//
// Admission asks who may sign: for keys, organisations and parameters. Few blocks write those, so each thread keeps them
// from block to block, and a pooled transaction keeps its verdict. Both end with the first block that writes one.
#pragma once

#include <memory>
#include <optional>

#include "contracts/admission.h"
#include "ledger/state/kept_records.h"
#include "node/executor/executed_block.h"
#include "node/mempool/admission.h"

namespace sanquan::node {

// The signers of the state that a block with these writes makes of `parent`.
std::shared_ptr<const Signers> signers_after(const ExecutedBlock& parent,
                                             const StateWrites& writes);

// For one transaction, on the thread that made it. A thread has one at a time.
class AdmissionView final : public ReadView {
  public:
    explicit AdmissionView(const ExecutedBlock& parent);

    // The codes are those of contracts::check_admission().
    Result<Admission> admit(const Transaction& transaction, const contracts::BlockContext& block,
                            const contracts::SignatureCheck& signature_check) const;
    // The same for a transaction of the pool, whose signatures were verified when it got `earlier`.
    Status admit_again(const Transaction& transaction, const contracts::BlockContext& block,
                       const Admission& earlier) const;

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override;

  private:
    const ExecutedBlock& parent_;
    KeptRecords& kept_;
    mutable bool has_read_others_ = false;
};

}  // namespace sanquan::node
