// SetVat 设置增值税: a seller states the VAT of one listing, or its usual rate. Earlier rates stay in the record.
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/invoices/exemption.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/vat.h"
#include "ledger/model/invoice_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kVatRatesMax = 200;  // BOUND: a few kilobytes

bool is_usual_vat(const wire::SetVat& operation) {
    return operation.listing().empty() && operation.listing_reference().empty();
}

// The listing or the sender. Empty if the reference names no listing.
std::string subject_of_vat(const ReadView& view, const Context& context,
                           const wire::SetVat& operation) {
    if (operation.listing_reference().empty()) {
        return is_usual_vat(operation) ? context.sender : operation.listing();
    }
    const Bytes key = keys::reference(context.sender, "listing", operation.listing_reference());
    return or_blank(peek<wire::ReferenceRecord>(view, key))->subject();
}

bool changes_vat(const wire::VatRecord& record, const wire::SetVat& operation) {
    const auto last = record.rates().rbegin();
    return record.rates().empty() || last->rate_basis_points() != operation.rate_basis_points() ||
           last->not_included() != operation.not_included();
}

}  // namespace

Verdict SetVatContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (!operation.listing().empty() && !operation.listing_reference().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "listing_reference")});
    }
    if (operation.rate_basis_points() > kVatBasisPointsMax) {
        return refuse(Code::kBadVat, {fact("basis_points", operation.rate_basis_points())},
                      {fact("at_most", kVatBasisPointsMax)});
    }
    if (operation.exempt() && (operation.rate_basis_points() != 0 || operation.not_included())) {
        return refuse(Code::kBadVat, {fact("field", "exempt")});
    }
    return operation.not_included() && is_usual_vat(operation)
               ? refuse(Code::kBadVat, {fact("field", "not_included")})
               : kPass;
}

Verdict SetVatContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string subject = subject_of_vat(view, context, operation);
    if (!is_usual_vat(operation)) {
        const auto [listing, verdict] = peek_listing(view, subject);
        SANQUAN_TRY_PASS(verdict);
        if (listing->seller() != context.sender) {
            return refuse(Code::kNotTheSeller, {fact("sender", context.sender)},
                          {fact("sender", listing->seller())});
        }
    }
    const auto record = or_blank(peek<tables::Vat>(view, subject));
    if (record->rates_size() >= kVatRatesMax &&
        (changes_vat(*record, operation) ||
         operation.exempt() != is_exempt_before(view, subject))) {
        return refuse(Code::kTooLong, {fact("field", "rates")},
                      {fact("at_most", std::uint64_t{kVatRatesMax})});
    }
    return kPass;
}

Outcome SetVatContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string subject = subject_of_vat(overlay, context, operation);
    wire::VatRecord record = *or_blank(peek<tables::Vat>(overlay, subject));
    const bool changes_exemption = operation.exempt() != is_exempt_before(overlay, subject);
    if (changes_exemption) {
        auto exemption = *or_blank(peek<tables::VatExemption>(overlay, subject));
        exemption.add_changed_ms(context.time.value);
        store(overlay, keys::vat_exemption(subject), exemption);
    }
    if (changes_exemption || changes_vat(record, operation)) {
        wire::VatRate& rate = *record.add_rates();
        rate.set_rate_basis_points(operation.rate_basis_points());
        rate.set_not_included(operation.not_included());
        rate.set_stated_ms(context.time.value);
        store(overlay, keys::vat(subject), record);
    }
    return {subject, {}};
}

}  // namespace sanquan::contracts
