// A sender that saw no answer sends its operation again. Whatever moves money must therefore use up a reference.
#include "contracts/core/explain.h"
#include "contracts/doors/payment/guards.h"

namespace sanquan::contracts::payment {
namespace {

template <typename Record>
bool wrote_to(Passage& passage, std::string_view table) {
    bool wrote = false;
    const Verdict verdict =
        passage.each<Record>(table, [&](Passage&, const Written<Record>&) -> Verdict {
            wrote = true;
            return kPass;
        });
    return verdict.passed() && wrote;
}

}  // namespace

Verdict require_paid_once(Passage& passage) {
    // Programs written for earlier rules send paid uses without a reference.
    if (passage.operation.has_record_use() || !wrote_to<wire::BalanceRecord>(passage, "balance") ||
        wrote_to<wire::ReferenceRecord>(passage, "reference")) {
        return kPass;
    }
    return refuse(Code::kPaymentRepeatable, {fact("reference", "none")},
                  {fact("reference", "a new one")});
}

}  // namespace sanquan::contracts::payment
