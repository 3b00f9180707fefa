// Makes invoices of a list's rows: it adds up their lines, and finds the invoice that each red one reverses. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/books/invoice_plan.h"

namespace sanquan::books {

// Some programs repeat an invoice's total on each line, so equal totals are a fault without `adds_equal_lines`.
std::vector<TypedInvoice> join_lines(const std::vector<TypedInvoice>& rows, bool adds_equal_lines,
                                     const Language& language);

// The number in a remark such as 被红冲蓝字数电发票号码：…; empty if it names none.
std::string reversed_in_remark(std::string_view remark);

// Completes `reverses` and `state` from each other.
void link_red_invoices(std::vector<TypedInvoice>& invoices);

}  // namespace sanquan::books
