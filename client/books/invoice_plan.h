// Decides what typed invoices add to the ledger, so that a file can be recorded again. No I/O; any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/support/language.h"
#include "ledger/base/result.h"
#include "ledger/codec/invoice.pb.h"

namespace sanquan::books {

enum class InvoiceState : std::uint8_t { kValid, kPartlyReversed, kReversed, kVoid };

// Empty members are taken from the node's row, if only one fits.
struct TypedInvoice {
    std::string number;
    std::string customer = {};  // its id, credit code or name
    std::string month = {};
    std::string sale = {};   // its id, or the order's reference
    std::string total = {};  // in whole units, such as "500.00"
    std::string currency = {};
    std::string issuer = {};
    bool is_credit_note = false;
    std::size_t row = 0;       // in its file
    bool is_negative = false;  // as its total was written
    InvoiceState state = InvoiceState::kValid;
    std::string reverses = {};         // the number that a red invoice corrects
    std::set<std::string> rates = {};  // such as "6%" or "exempt"
    std::string doubt = {};            // refuses it, unless it is left out anyway
};

struct InvoicePlan {
    std::vector<wire::RecordInvoice> fresh;
    std::size_t known = 0;            // recorded before
    std::set<std::string> to_void;    // recorded before, and now void or reversed
    std::set<std::string> cancelled;  // void invoices, and reversed ones with their red ones
    std::set<std::string> outside;    // the numbers for customers who are not in these books
    std::set<std::string> outsiders;
    std::vector<std::string> warnings;
};

// `answer` is that of /v1/books/invoices for the months in question. Rows with one number and different sales are one invoice.
// kBadRequest names each row that fits nothing, contradicts the ledger, or exceeds what is missing without `allows_excess`.
Result<InvoicePlan> plan_invoices(const std::vector<TypedInvoice>& typed, const api::Tables& answer,
                                  const std::string& issuer, bool allows_excess,
                                  const Language& language);

// The faults of many rows as one refusal, so that they can be mended at once.
class RowFaults {
  public:
    explicit RowFaults(const Language& language) : language_(language) {}
    void note(std::size_t row, const Status& status);
    [[nodiscard]] Status verdict() const;

  private:
    Language language_;
    std::size_t count_ = 0;
    std::string text_;
};

}  // namespace sanquan::books
