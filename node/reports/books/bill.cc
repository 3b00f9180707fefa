#include "node/reports/books/bill.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/money/vat.h"
#include "ledger/model/invoice_links.h"

namespace sanquan::accounting {
namespace {

Sum vat_at_rate_of(const Item& item, Sum price) {
    wire::VatRate stated;
    stated.set_rate_basis_points(item.rate);
    stated.set_not_included(item.basis == VatBasis::kNotIncluded);
    return sum_of(contracts::vat_of(magnitude_of(price), stated));
}

// One invoice, while it is spread over the items.
struct Coverage {
    std::string number;
    Sum rest = 0;
    std::map<std::uint32_t, Sum> by_rate = {};

    // An item bears what it adds to the invoice's VAT, so the items add up to that exactly.
    void add_vat(Item& item, Sum part) {
        if (item.vat_on_invoice) {
            Sum& sum = by_rate[item.rate];
            *item.vat_on_invoice += vat_at_rate_of(item, sum + part) - vat_at_rate_of(item, sum);
            sum += part;
        }
    }

    // Returns whether the item is now invoiced in full.
    bool cover(Item& item) {
        const Sum missing = item.total() - item.invoiced;
        const Sum part = std::min(rest, missing);
        if (part > 0) {
            item.invoiced += part;
            item.invoices.insert(number);
            rest -= part;
            add_vat(item, part);
        }
        return part == missing;
    }
};

}  // namespace

Sum Item::vat() const { return vat_on_invoice ? *vat_on_invoice : vat_at_rate_of(*this, paid); }

std::string reversed_by(const wire::RecordInvoice& terms) {
    return terms.credit_note() && terms.sales_size() == 1
               ? link_target(kReversesLink, terms.sales(0))
               : "";
}

std::map<std::string, Sum> standing_totals(const std::vector<wire::InvoiceRecord>& invoices) {
    std::map<std::string, Sum> totals;
    for (const wire::InvoiceRecord& invoice : invoices) {
        if (invoice.voided_ms() == 0) {
            const Sum total = sum_of(contracts::amount_of(invoice.terms().total()));
            const std::string blue = reversed_by(invoice.terms());
            totals[blue.empty() ? invoice.terms().number() : blue] += blue.empty() ? total : -total;
        }
    }
    std::erase_if(totals, [](const auto& one) { return one.second <= 0; });
    return totals;
}

const Item* Bill::add(Item item) {
    for (auto [at, end] = by_sale.equal_range(item.sale); at != end; ++at) {
        Item& known = *at->second;
        if (known.entry == item.entry && known.basis == item.basis && known.rate == item.rate) {
            known.paid += item.paid;
            known.calls += item.calls;
            return &known;
        }
    }
    Item& added = items.emplace_back(std::move(item));
    by_sale.emplace(added.sale, &added);
    return &added;
}

void Bill::cover_items(bool rounds_by_invoice) {
    std::ranges::sort(recorded, {}, [](const wire::InvoiceRecord& one) {
        return std::pair(one.recorded_ms(), one.terms().number());
    });
    // What was set against refunds has covered its items already.
    const auto netted = std::exchange(standing, standing_totals(recorded));
    for (Item& item : items) {
        // VAT on top is a debt that the buyer was shown with its order, so it keeps its own rounding.
        if (rounds_by_invoice && item.basis != VatBasis::kNotIncluded) {
            item.vat_on_invoice = vat_at_rate_of(item, item.invoiced);
        }
    }
    std::vector<Coverage> coverages;
    for (const wire::InvoiceRecord& invoice : recorded) {
        const auto total = standing.find(invoice.terms().number());
        if (total == standing.end()) {
            continue;
        }
        coverages.push_back({total->first, total->second});
        for (const std::string& sale : invoice.terms().sales()) {
            for (auto [at, end] = by_sale.equal_range(sale); at != end; ++at) {
                coverages.back().cover(*at->second);
            }
        }
    }
    auto oldest = items.begin();
    for (Coverage& coverage : coverages) {
        while (oldest != items.end() && coverage.cover(*oldest)) {
            ++oldest;
        }
    }
    for (const auto& [number, part] : netted) {
        standing[number] += part;
    }
    Coverage still_to_issue;
    for (Item& item : items) {
        still_to_issue.add_vat(item, item.total() - item.invoiced);
    }
}

}  // namespace sanquan::accounting
