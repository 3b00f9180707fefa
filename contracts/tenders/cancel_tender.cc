// CancelTender: the organiser ends a tender without an award, with a reason.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/tenders/tender.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict CancelTenderContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict CancelTenderContract::check(const Preflighted<Operation>& preflighted,
                                    const ReadView& view) {
    const auto& [operation, context] = preflighted;
    Verdict verdict;
    const auto tender = open_tender(view, operation.tender(), verdict);
    return tender ? require_organiser(view, context, operation.tender(), *tender) : verdict;
}

Outcome CancelTenderContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& operation = checked.operation;
    const Bytes key = keys::tender(operation.tender());
    auto tender = load_existing<wire::TenderRecord>(overlay, key);
    tender.set_status(wire::TENDER_CANCELLED);
    tender.set_reason(operation.reason());
    store(overlay, key, tender);
    return {operation.tender(), {fact("bids", tender.bids())}};
}

}  // namespace sanquan::contracts
