// The file in which a seller hands back its invoice numbers: Sanquan's own workbook, or a list from another program. Any thread.
#pragma once

#include <string>
#include <vector>

#include "client/books/invoice_plan.h"
#include "client/books/report_sheet.h"
#include "client/import/sheets/column_report.h"
#include "client/import/sheets/sheet.h"

namespace sanquan::books {

// Puts empty columns for a number and a total before the sheets of customers and of sales.
void add_invoice_columns(std::vector<ReportSheet>& sheets, const Language& language);

// Whether somebody has typed anything into the column for numbers.
bool is_filled_in(const imports::Sheet& sheet);

struct InvoiceFile {
    std::vector<TypedInvoice> invoices;
    imports::ColumnReport columns;  // empty for our own workbook
};

struct InvoiceFileOptions {
    bool adds_equal_lines = false;
    std::vector<std::string> skipped = {};  // numbers
};

// Rows without a number are skipped. `sheet_name` and the FIELD=HEADING `columns` may be empty.
// kBadRequest if no table fits, or with each unreadable row.
Result<InvoiceFile> read_invoice_file(std::vector<imports::Sheet> sheets,
                                      const std::string& sheet_name,
                                      const std::vector<std::string>& columns,
                                      const Language& language,
                                      const InvoiceFileOptions& options = {});

}  // namespace sanquan::books
