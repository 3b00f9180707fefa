// An issuer's rows of the node's tables, found by customer, sale or number. The planner uses them up. No I/O; any thread.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/api/reports.h"
#include "client/books/invoice_plan.h"
#include "ledger/base/amount.h"

namespace sanquan::books {

struct InvoiceRow : api::InvoiceHeading {
    std::set<std::string> names;  // all that the customer may be called
    Amount left;                  // to invoice; of a recorded invoice, what is not reversed
    Amount excess = {};
    Amount total = {};
    std::string number = {};
    std::string rates = {};
    std::vector<std::string> sales = {};  // what its invoice names
    bool is_prepaid = false;              // no month's sum holds it yet

    [[nodiscard]] bool is_for(const std::string& customer_name) const;
    [[nodiscard]] bool fits(const TypedInvoice& typed) const;
};

using InvoiceRowList = std::vector<InvoiceRow*>;

Amount left_of(const InvoiceRowList& rows);

class InvoiceRows {
  public:
    // kBadAnswer.
    Status read(const api::Tables& answer, const std::string& issuer);

    // The rows of its sale or else its customer that fit it. Those that are used up count only if all are.
    InvoiceRowList owed(const TypedInvoice& typed, bool prepaid = false);
    // The only way in which those rows and the prepaid ones add up to `total`; empty if there is none.
    InvoiceRowList adding_up_to(const TypedInvoice& typed, Amount total);
    // The month's sum to which an item or a recorded invoice counts; null if there is none.
    InvoiceRow* sum_behind(const InvoiceRow& row);
    // Takes so much of a recorded invoice back, so that it can be invoiced again.
    void reopen(InvoiceRow& invoice, Amount amount);

    using Index = std::map<std::string, InvoiceRowList>;
    Index by_customer;
    Index by_sale;
    Index by_number;             // an invoice has a row for each of its months
    Index invoices_by_customer;  // recorded ones
    std::set<std::string> voided;
    std::map<std::string, Amount> refunded;  // by the number that the refunds correct

  private:
    InvoiceRow& add(const api::Tables& answer, const api::InvoiceHeading& heading,
                    const std::string& sum);
    Status read_items(const api::Tables& answer, const std::string& issuer, bool prepaid);
    Status read_recorded(const api::Tables& answer, const std::string& issuer);

    std::deque<InvoiceRow> rows_;  // the indexes point into it
};

}  // namespace sanquan::books
