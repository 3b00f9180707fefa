// A sender that saw no answer sends its operation again. Whatever moves money must therefore use up a reference.
#include "contracts/core/explain.h"
#include "contracts/postconditions/payment/guards.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts::payment {
namespace {

template <typename Table>
bool wrote_to(WriteSet& writes) {
    bool wrote = false;
    const Verdict verdict = writes.each<Table>([&](WriteSet&, const auto&) -> Verdict {
        wrote = true;
        return kPass;
    });
    return verdict.passed() && wrote;
}

}  // namespace

Verdict require_paid_once(WriteSet& writes) {
    // Programs written for earlier rules send paid uses without a reference.
    if (writes.operation.has_record_use() || !wrote_to<tables::Balance>(writes) ||
        wrote_to<tables::Reference>(writes)) {
        return kPass;
    }
    // A line is credited once, a payout ends once, and a correction is made and overruled once.
    if (wrote_to<tables::BankLine>(writes) || wrote_to<tables::Payout>(writes) ||
        wrote_to<tables::Correction>(writes)) {
        return kPass;
    }
    return refuse(Code::kPaymentRepeatable, {fact("reference", "none")},
                  {fact("reference", "a new one")});
}

}  // namespace sanquan::contracts::payment
