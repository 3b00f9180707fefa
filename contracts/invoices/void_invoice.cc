// VoidInvoice 作废发票记录: the issuer takes an entry back. The record stays, so that a customer who booked it sees what happened.
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/base/limits.h"
#include "ledger/model/invoice_keys.h"

namespace sanquan::contracts {

Verdict VoidInvoiceContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_optional_name("reason", operation.reason(), limits::kNameBytesMax);
}

Verdict VoidInvoiceContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    return exists<tables::InvoiceNumber>(view, context.sender, operation.number())
               ? kPass
               : refuse(Code::kNoSuchInvoice, {fact("invoice", operation.number())});
}

Outcome VoidInvoiceContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const Bytes number_key = keys::invoice_number(context.sender, operation.number());
    const auto used = load_existing<wire::InvoiceNumberRecord>(overlay, number_key);
    for (const std::string& month : used.months()) {
        const Bytes key = keys::invoice(context.sender, month, used.customer(), operation.number());
        auto invoice = load_existing<wire::InvoiceRecord>(overlay, key);
        invoice.set_voided_ms(context.time.value);
        invoice.set_reason(operation.reason());
        store(overlay, key, invoice);
    }
    overlay.erase(number_key);
    return {};
}

}  // namespace sanquan::contracts
