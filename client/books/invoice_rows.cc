#include "client/books/invoice_rows.h"

#include <algorithm>

#include "client/books/report_sheet.h"
#include "client/books/report_tables.h"
#include "client/import/sheets/cell_values.h"
#include "ledger/model/invoice_links.h"

namespace sanquan::books {
namespace {

Amount below_zero(const std::string& sum) {
    return Amount::parse(sum.starts_with('-') ? sum.substr(1) : "0").value_or(Amount());
}

void index_row(InvoiceRows::Index& index, const std::set<std::string>& names, InvoiceRow& row) {
    for (const std::string& name : names) {
        index[name].push_back(&row);
    }
}

bool is_used_up(const InvoiceRow* row) { return row->left.is_zero(); }

}  // namespace

bool InvoiceRow::is_for(const std::string& customer_name) const {
    return customer_name.empty() || names.contains(imports::upper_cell(customer_name));
}

bool InvoiceRow::fits(const TypedInvoice& typed) const {
    return is_for(typed.customer) && (typed.month.empty() || typed.month == month()) &&
           (typed.currency.empty() || typed.currency == currency()) &&
           typed.is_credit_note == (document() == api::InvoiceDocument::kCreditNote);
}

Amount left_of(const InvoiceRowList& rows) {
    Amount sum;
    for (const InvoiceRow* row : rows) {
        sum = sum.plus(row->left).value_or(sum);
    }
    return sum;
}

InvoiceRow& InvoiceRows::add(const api::Tables& answer, const api::InvoiceHeading& heading,
                             const std::string& sum) {
    const std::string id = heading.customer();
    const Amount amount = Amount::parse(sum).value_or(Amount());
    return rows_.emplace_back(
        InvoiceRow{heading,
                   {id, imports::upper_cell(party_name(answer, id, {.chinese = false})),
                    imports::upper_cell(party_name(answer, id, {.chinese = true}))},
                   amount,
                   below_zero(sum),
                   amount});
}

Status InvoiceRows::read_items(const api::Tables& answer, const std::string& issuer, bool prepaid) {
    SANQUAN_TRY_ASSIGN(const auto items,
                       read_table<api::InvoiceItemRow>(answer, prepaid ? "prepaid" : "items"));
    for (const auto& item : items) {
        const std::string order = link_target(kPrepaidLink, item.sale());
        // An order whose months are being invoiced must not be invoiced once more as a whole.
        if (item.issuer() != issuer ||
            (prepaid && std::ranges::any_of(by_sale[order], is_used_up))) {
            continue;
        }
        InvoiceRow& row = add(answer, item, item.missing());
        row.sales = {item.sale()};
        row.rates = item.vat_rate();
        row.is_prepaid = prepaid;
        index_row(by_sale, {item.sale(), order, item.order_reference()}, row);
        if (prepaid) {
            index_row(by_customer, row.names, row);
        }
    }
    return {};
}

Status InvoiceRows::read_recorded(const api::Tables& answer, const std::string& issuer) {
    SANQUAN_TRY_ASSIGN(const auto recorded,
                       read_table<api::RecordedInvoiceRow>(answer, "recorded"));
    InvoiceRowList reds;
    for (const auto& invoice : recorded) {
        if (invoice.issuer() != issuer) {
            continue;
        }
        if (invoice.status() == api::RecordedInvoiceRowStatus::kVoid) {
            voided.insert(invoice.number());
            continue;
        }
        InvoiceRow& row = add(answer, invoice, invoice.total());
        row.number = invoice.number();
        row.sales = invoice.sales();
        by_number[row.number].push_back(&row);
        index_row(invoices_by_customer, row.names, row);
        if (row.sales.size() == 1 && row.sales[0].starts_with(kReversesLink)) {
            reds.push_back(&row);
        }
    }
    for (const InvoiceRow* red : reds) {
        for (InvoiceRow* blue : by_number[link_target(kReversesLink, red->sales[0])]) {
            if (blue->month() == red->month()) {
                blue->left = blue->left.minus(red->total).value_or(Amount());
            }
        }
    }
    return {};
}

Status InvoiceRows::read(const api::Tables& answer, const std::string& issuer) {
    SANQUAN_TRY_ASSIGN(const auto sums, read_table<api::InvoiceSumRow>(answer, "to_issue"));
    for (const auto& sum : sums) {
        if (sum.issuer() == issuer) {
            InvoiceRow& row = add(answer, sum, sum.missing());
            row.rates = sum.vat_rate();
            index_row(by_customer, row.names, row);
            for (const std::string& number : sum.corrects()) {
                SANQUAN_TRY_ASSIGN(refunded[number],
                                   refunded[number].plus(below_zero(sum.total())));
            }
        }
    }
    SANQUAN_TRY(read_items(answer, issuer, /*prepaid=*/false));
    if (table_rows(answer, "prepaid")) {  // an older node lacks it
        SANQUAN_TRY(read_items(answer, issuer, /*prepaid=*/true));
    }
    return read_recorded(answer, issuer);
}

InvoiceRowList InvoiceRows::owed(const TypedInvoice& typed, bool prepaid) {
    auto rows =
        typed.sale.empty() ? by_customer[imports::upper_cell(typed.customer)] : by_sale[typed.sale];
    std::erase_if(rows, [&](const InvoiceRow* row) {
        return row->is_prepaid != prepaid || !row->fits(typed);
    });
    if (!std::ranges::all_of(rows, is_used_up)) {
        std::erase_if(rows, is_used_up);
    }
    return rows;
}

InvoiceRowList InvoiceRows::adding_up_to(const TypedInvoice& typed, Amount total) {
    InvoiceRowList paid_out = owed(typed);
    InvoiceRowList prepaid = owed(typed, /*prepaid=*/true);
    std::erase_if(paid_out, is_used_up);
    std::erase_if(prepaid, is_used_up);
    // What is paid out is invoiced first, even if a pending order has the same price.
    if (total <= left_of(paid_out)) {
        prepaid.clear();
    }
    InvoiceRowList all = paid_out;
    all.insert(all.end(), prepaid.begin(), prepaid.end());
    const auto is_exact = [&](const InvoiceRow* row) { return row->left == total; };
    const auto is_apart = [&](const InvoiceRow* row) {
        return row->customer() != all[0]->customer() || row->currency() != all[0]->currency();
    };
    if (std::ranges::any_of(all, is_apart) || std::ranges::count_if(paid_out, is_exact) > 1) {
        return {};
    }
    if (const auto one = std::ranges::find_if(all, is_exact); one != all.end()) {
        return {*one};
    }
    // What a prepaid order has paid out already would count twice.
    std::erase_if(all, [&](const InvoiceRow* row) {
        return row->is_prepaid && by_sale[link_target(kPrepaidLink, row->sales[0])].size() > 1;
    });
    for (const InvoiceRowList& rows : {paid_out, prepaid, all}) {
        if (left_of(rows) == total) {
            return rows;
        }
    }
    return {};
}

InvoiceRow* InvoiceRows::sum_behind(const InvoiceRow& row) {
    for (InvoiceRow* sum : by_customer[row.customer()]) {
        if (sum != &row && !sum->is_prepaid && !row.is_prepaid && sum->month() == row.month() &&
            sum->currency() == row.currency() && sum->document() == row.document()) {
            return sum;
        }
    }
    return nullptr;
}

void InvoiceRows::reopen(InvoiceRow& invoice, Amount amount) {
    invoice.left = invoice.left.minus(amount).value_or(Amount());
    InvoiceRow* const sum = sum_behind(invoice);
    if (sum == nullptr) {
        return;
    }
    const Amount freed = amount.minus(sum->excess).value_or(Amount());
    sum->excess = sum->excess.minus(amount).value_or(Amount());
    sum->left = sum->left.plus(freed).value_or(sum->left);
    for (const std::string& sale : invoice.sales) {
        for (InvoiceRow* item : by_sale[sale]) {
            if (sum_behind(*item) == sum) {
                item->left = item->left.plus(freed).value_or(item->left);
            }
        }
        // Only an invoice that names a prepaid order keeps it in this sum.
        if (sale.starts_with(kPrepaidLink)) {
            sum->sales.push_back(sale);
        }
    }
}

}  // namespace sanquan::books
