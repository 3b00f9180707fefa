// RecordInvoice 登记发票: the issuer notes an invoice or a credit note for one customer and month.
#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/invoices/months.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/balances.h"
#include "contracts/money/vat.h"
#include "ledger/model/invoice_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kInvoiceNumberBytesMax = 40;
constexpr int kInvoiceSalesMax = 64;
constexpr int kInvoiceMonthsMax =
    13;  // BOUND: what one VoidInvoice rewrites; a year's term touches 13 months

bool is_invoice_number(const std::string& number) {
    return !number.empty() && number.size() <= kInvoiceNumberBytesMax &&
           std::ranges::all_of(number, [](char one) {
               return (one >= '0' && one <= '9') || (one >= 'A' && one <= 'Z') || one == '-';
           });
}

}  // namespace

Verdict RecordInvoiceContract::preflight(const Operation& operation, const Context& context) {
    if (!is_invoice_number(operation.number())) {
        return refuse(Code::kBadInvoice, {fact("invoice", operation.number())});
    }
    if (!month_number(operation.month()) || operation.month() > month_at(context.time)) {
        return refuse(Code::kBadInvoice, {fact("month", operation.month())},
                      {fact("month", month_at(context.time))});
    }
    if (operation.customer() == context.sender) {
        return refuse(Code::kSelfDeal, {fact("sender", context.sender)});
    }
    if (operation.sales_size() > kInvoiceSalesMax) {
        return refuse(Code::kTooLong, {fact("field", "sales")},
                      {fact("at_most", std::uint64_t{kInvoiceSalesMax})});
    }
    for (const std::string& sale : operation.sales()) {
        SANQUAN_TRY_PASS(check_reference(sale));
    }
    SANQUAN_TRY_PASS(check_price(operation.total()));
    // SECURITY: no money backs the total, and an absurd one must not overflow the customer's books.
    return is_bookable(amount_of(operation.total()))
               ? kPass
               : refuse(Code::kAmountOverflow, {fact("field", "total")});
}

Verdict RecordInvoiceContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_registered(view, operation.customer()));
    SANQUAN_TRY_PASS(require_currency(view, operation.total().currency()));
    const auto used = peek<tables::InvoiceNumber>(view, context.sender, operation.number());
    if (!used) {
        return kPass;
    }
    // SECURITY: the customer named here can read the refusal, so it names no other customer.
    if (used->customer() != operation.customer() ||
        used->credit_note() != operation.credit_note() ||
        std::ranges::count(used->months(), operation.month()) > 0) {
        return refuse(Code::kInvoiceRecorded, {fact("invoice", operation.number())});
    }
    return used->months_size() < kInvoiceMonthsMax
               ? kPass
               : refuse(Code::kTooLong, {fact("field", "months")},
                        {fact("at_most", std::uint64_t{kInvoiceMonthsMax})});
}

Outcome RecordInvoiceContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    wire::InvoiceRecord invoice;
    invoice.set_issuer(context.sender);
    *invoice.mutable_terms() = operation;
    invoice.set_recorded_ms(context.time.value);
    store(
        overlay,
        keys::invoice(context.sender, operation.month(), operation.customer(), operation.number()),
        invoice);

    const Bytes key = keys::invoice_number(context.sender, operation.number());
    wire::InvoiceNumberRecord used = *or_blank(peek<wire::InvoiceNumberRecord>(overlay, key));
    used.set_customer(operation.customer());
    used.set_credit_note(operation.credit_note());
    insert_ascending(*used.mutable_months(), operation.month());
    store(overlay, key, used);
    // SECURITY: every member sees an outcome's subject in the events, so the invoice number must
    // not be the subject.
    return {};
}

}  // namespace sanquan::contracts
