#include "node/executor/admission_view.h"

#include <algorithm>
#include <array>

#include "node/executor/block_rules.h"

namespace sanquan::node {
namespace {

// SECURITY: this one list says what is kept and what ends the keeping. A table that it lacks costs time and never a stale
// answer, because a verdict that has read such a table is not kept. Team keys are left out, since every purchase writes one.
constexpr std::array kSignerTables = {StateTable::kKey, StateTable::kOrganisation,
                                      StateTable::kParameter, StateTable::kDeliveryKey};

KeptRecords& kept_for(const std::shared_ptr<const Signers>& signers) {
    constexpr std::size_t kRecordsMax = 16'384;  // BOUND: for each thread
    // It is held, so that no later one can have its address.
    thread_local std::shared_ptr<const Signers> kept_signers;
    thread_local KeptRecords kept(kRecordsMax);
    if (signers == nullptr || kept_signers != signers) {
        kept.clear();
        kept_signers = signers;
    }
    return kept;
}

}  // namespace

std::shared_ptr<const Signers> signers_after(const ExecutedBlock& parent,
                                             const StateWrites& writes) {
    const bool are_changed = std::ranges::any_of(kSignerTables, [&](StateTable table) {
        const auto first = writes.lower_bound(prefix_of(table));
        return first != writes.end() && first->first.starts_with(prefix_of(table));
    });
    return are_changed ? std::make_shared<const Signers>() : parent.signers;
}

AdmissionView::AdmissionView(const ExecutedBlock& parent)
    : parent_(parent), kept_(kept_for(parent.signers)) {}

SharedValue AdmissionView::look_up(RecordKey key) const {
    if (std::ranges::find(kSignerTables, key.table) == kSignerTables.end()) {
        has_read_others_ = true;
        return parent_.state->look_up(key);
    }
    if (const SharedValue* known = kept_.find(key)) {
        return *known;
    }
    SharedValue value = parent_.state->look_up(key);
    kept_.add(key, value);
    return value;
}

Result<Admission> AdmissionView::admit(const Transaction& transaction,
                                       const contracts::BlockContext& block,
                                       const contracts::SignatureCheck& signature_check) const {
    SANQUAN_TRY_ASSIGN(const auto keys_live,
                       contracts::admit(transaction, block, *this, signature_check));
    return Admission{has_read_others_ ? nullptr : parent_.signers, block.rules, keys_live};
}

Status AdmissionView::admit_again(const Transaction& transaction,
                                  const contracts::BlockContext& block,
                                  const Admission& earlier) const {
    const bool still_holds = earlier.signers != nullptr && earlier.signers == parent_.signers &&
                             earlier.rules == block.rules && earlier.keys_live.contains(block.time);
    return still_holds ? contracts::check_place(transaction, block, *this)
                       : contracts::check_admission(transaction, block, *this, was_verified);
}

}  // namespace sanquan::node
