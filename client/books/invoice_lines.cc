#include "client/books/invoice_lines.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/import/sheets/cell_values.h"
#include "client/support/money_text.h"

namespace sanquan::books {
namespace {

constexpr unsigned kLineDecimals = 18;  // the currency is not known yet

// A discount is a line with the other sign.
Status add_invoice_line(TypedInvoice& invoice, const TypedInvoice& line) {
    SANQUAN_TRY_ASSIGN(const Amount sum, parse_decimal(invoice.total, kLineDecimals));
    SANQUAN_TRY_ASSIGN(const Amount more, parse_decimal(line.total, kLineDecimals));
    SANQUAN_TRY_ASSIGN(const Amount both, invoice.is_negative == line.is_negative
                                              ? sum.plus(more)
                                              : std::max(sum, more).minus(std::min(sum, more)));
    if (more > sum) {
        invoice.is_negative = line.is_negative;
        invoice.is_credit_note = line.is_credit_note;
    }
    if (invoice.reverses.empty() && invoice.is_credit_note) {
        invoice.reverses = line.reverses;
    }
    invoice.total = decimal_text(both.to_string(), kLineDecimals);
    invoice.total.erase(invoice.total.find_last_not_of('0') + 1);
    invoice.total.erase(invoice.total.find_last_not_of('.') + 1);
    invoice.rates.insert(line.rates.begin(), line.rates.end());
    return {};
}

std::string customer_and_total(const TypedInvoice& one) {
    return one.customer + '/' +
           parse_decimal(one.total, kLineDecimals).value_or(Amount()).to_string();
}

}  // namespace

std::vector<TypedInvoice> join_lines(const std::vector<TypedInvoice>& rows, bool adds_equal_lines,
                                     const Language& language) {
    std::vector<TypedInvoice> invoices;
    std::map<std::vector<std::string>, std::size_t> places;
    std::map<std::size_t, std::set<std::string>> totals;  // of those with several lines
    for (const TypedInvoice& row : rows) {
        const auto [place, is_new] = places.try_emplace(
            {row.number, row.customer, row.month, row.sale, row.currency}, invoices.size());
        if (is_new || row.total.empty() || invoices[place->second].total.empty() ||
            row.state != invoices[place->second].state) {
            invoices.push_back(row);
            continue;
        }
        TypedInvoice& invoice = invoices[place->second];
        totals.try_emplace(place->second, std::set{invoice.total}).first->second.insert(row.total);
        if (const Status added = add_invoice_line(invoice, row); !added) {
            invoice.doubt = added.error().context;
        }
    }
    for (const auto& [place, seen] : totals) {
        if (seen.size() == 1 && !adds_equal_lines) {
            invoices[place].doubt = language.say(
                "a later row of {0} repeats the total of this earlier row. If each is one line of "
                "the invoice, add --add-lines; otherwise keep only one",
                "发票 {0} 的各行金额相同。如每行各为一项明细，请加 --add-lines；否则请只保留一行",
                invoices[place].number);
        }
    }
    return invoices;
}

std::string reversed_in_remark(std::string_view remark) {
    const std::size_t cue =
        remark.find("号码", std::min(remark.find("蓝字"), remark.find("对应正数发票")));
    const std::size_t first = remark.find_first_of(imports::kCellDigits, cue);
    if (first == std::string_view::npos) {
        return {};
    }
    remark.remove_prefix(first);
    return std::string(remark.substr(0, remark.find_first_not_of(imports::kCellDigits)));
}

void link_red_invoices(std::vector<TypedInvoice>& invoices) {
    std::map<std::string, std::string> named;
    for (const TypedInvoice& red : invoices) {
        if (red.state != InvoiceState::kVoid && !red.reverses.empty()) {
            named[red.reverses] = customer_and_total(red);
        }
    }
    std::multimap<std::string, std::string> wholly;  // by customer and total
    std::multimap<std::string, std::string> any;     // by customer
    for (TypedInvoice& blue : invoices) {
        if (blue.is_credit_note || blue.state == InvoiceState::kVoid) {
            continue;
        }
        if (const auto red = named.find(blue.number); red != named.end()) {
            blue.state =
                red->second == customer_and_total(blue) ? InvoiceState::kReversed : blue.state;
        } else if (blue.state != InvoiceState::kValid) {
            any.emplace(blue.customer, blue.number);
            wholly.emplace(customer_and_total(blue), blue.number);
        }
    }
    std::set<std::string> paired;
    const auto is_loose = [](const TypedInvoice& red) {
        return red.is_credit_note && red.reverses.empty() && red.state != InvoiceState::kVoid;
    };
    for (TypedInvoice& red : invoices) {
        if (is_loose(red) && wholly.contains(customer_and_total(red))) {
            red.reverses = wholly.extract(wholly.lower_bound(customer_and_total(red))).mapped();
            paired.insert(red.reverses);
        }
    }
    std::erase_if(any, [&](const auto& one) { return paired.contains(one.second); });
    for (TypedInvoice& red : invoices) {
        if (is_loose(red) && any.count(red.customer) == 1) {
            red.reverses = any.find(red.customer)->second;
        }
    }
}

}  // namespace sanquan::books
