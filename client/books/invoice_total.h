// What a list of invoices says about each total. The reader of invoice files calls it, on any thread.
//
// A row without a total covers all that is open, so a sum that went unread would be recorded as quite another one.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/import/sheets/columns.h"

namespace sanquan::books {

struct InvoiceTotal {
    std::string units;  // such as "500.5"; empty if the row holds no money
    bool is_negative = false;
};

class InvoiceTotals {
  public:
    // Leaves the table only those columns of money that will be read. The table must outlive this object.
    InvoiceTotals(imports::SheetTable& table, const Language& language);

    // The total with VAT. kBadAmount if it is unreadable, or if other money in the row leaves it in doubt.
    [[nodiscard]] Result<InvoiceTotal> read(const imports::SheetRow& row) const;

    // The currency that is `stated`, or that the row's sums or their headings name; empty if none. kBadAmount if they differ.
    [[nodiscard]] Result<std::string> currency(const imports::SheetRow& row,
                                               const std::string& stated) const;

  private:
    [[nodiscard]] Result<InvoiceTotal> read_cell(const imports::SheetRow& row,
                                                 const char* field) const;
    [[nodiscard]] Result<InvoiceTotal> add_tax(const imports::SheetRow& row) const;
    [[nodiscard]] Status check_no_other_money(const imports::SheetRow& row) const;

    const imports::SheetTable& table_;
    Language language_;
    std::vector<std::size_t> unread_;  // the columns that may hold money
    char decimal_sign_ = '\0';
};

}  // namespace sanquan::books
