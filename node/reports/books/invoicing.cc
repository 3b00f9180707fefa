#include "node/reports/books/invoicing.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/invoices/months.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/money/vat.h"
#include "ledger/model/invoice_keys.h"

namespace sanquan::accounting {
namespace {

constexpr std::size_t kInvoiceItemsMax = 500'000;  // BOUND: about 300 MB

const Item* add_to_bill(Bill& bill, Item item) {
    for (auto [at, end] = bill.by_sale.equal_range(item.sale); at != end; ++at) {
        Item& known = *at->second;
        if (known.entry == item.entry && known.basis == item.basis && known.rate == item.rate) {
            known.paid += item.paid;
            known.calls += item.calls;
            return &known;
        }
    }
    Item& added = bill.items.emplace_back(std::move(item));
    bill.by_sale.emplace(added.sale, &added);
    return &added;
}

// Returns whether the item is now invoiced in full.
bool cover(Item& item, const std::string& number, Sum& rest) {
    const Sum missing = item.total() - item.invoiced;
    const Sum part = std::min(rest, missing);
    if (part > 0) {
        item.invoiced += part;
        item.invoices.insert(number);
        rest -= part;
    }
    return part == missing;
}

// Each invoice first covers the sales that it names. What is left of it covers the oldest ones.
void cover_items(Bill& bill) {
    std::ranges::sort(bill.recorded, {}, [](const wire::InvoiceRecord& one) {
        return std::pair(one.recorded_ms(), one.terms().number());
    });
    std::vector<std::pair<std::string, Sum>> rests;
    for (const wire::InvoiceRecord& invoice : bill.recorded) {
        const wire::RecordInvoice& terms = invoice.terms();
        Sum rest = invoice.voided_ms() == 0 ? sum_of(contracts::amount_of(terms.total())) : 0;
        for (const std::string& sale : terms.sales()) {
            for (auto [at, end] = bill.by_sale.equal_range(sale); at != end; ++at) {
                cover(*at->second, terms.number(), rest);
            }
        }
        rests.emplace_back(terms.number(), rest);
    }
    auto oldest = bill.items.begin();
    for (auto& [number, rest] : rests) {
        while (oldest != bill.items.end() && cover(*oldest, number, rest)) {
            ++oldest;
        }
    }
}

std::string sale_of(const Payment& payment, const journal::Row& row) {
    if (payment.order) {
        return payment.order->id();
    }
    return payment.licence.empty() ? id_of(row.place) : payment.licence;
}

}  // namespace

Sum Item::vat() const {
    wire::VatRate stated;
    stated.set_rate_basis_points(rate);
    stated.set_not_included(basis == VatBasis::kNotIncluded);
    return sum_of(contracts::vat_of(magnitude_of(paid), stated));
}

// A listing's rate is the one that the buyer saw. The usual rate is that of the payment, and a refund has its sale's.
void Invoicing::find_rate(const Payment& payment, const std::string& issuer, Item& item) const {
    const auto& order = payment.order;
    auto stated = order && issuer == order->seller()
                      ? contracts::vat_before(source_.state, order->listing(),
                                              contracts::priced_at(source_.state, *order))
                      : std::nullopt;
    if (!stated) {
        const bool returns_price = payment.gross < 0 && order && !order->paid().empty();
        stated = contracts::vat_before(source_.state, issuer,
                                       returns_price ? TimeMs{order->settled_ms()} : item.time);
    }
    if (stated) {
        item.basis = stated->not_included() ? VatBasis::kNotIncluded : VatBasis::kIncluded;
        item.rate = stated->rate_basis_points();
    } else if (query_.assumed_vat && issuer == source_.party) {
        item.basis = VatBasis::kAssumed;
        item.rate = *query_.assumed_vat;
    }
}

Result<const Item*> Invoicing::add(const Payment& payment, const journal::Row& row,
                                   const Details& details) {
    // Only a stake in a company has no asset, and its sale bears no VAT.
    if (payment.gross == 0 || payment.asset.empty()) {
        return nullptr;
    }
    const Item* own = nullptr;
    const auto charge = [&](const Part& part, const std::string& customer) {
        if ((part.payee == source_.party) == (customer == source_.party) ||
            part.entry == Entry::kTax) {
            return;
        }
        Item item;
        item.serial = items_;
        item.sale = sale_of(payment, row);
        item.entry = part.entry;
        item.time = row.time;
        item.asset = details.asset;
        item.order = details.order;
        item.reference = details.reference;
        item.is_withheld = row.hides_split && !payment.order && part.entry == Entry::kShare &&
                           customer == source_.party;
        item.calls = part.entry == Entry::kCalls ? details.calls : 0;
        item.paid = part.amount < 0 ? -part.amount : part.amount;
        find_rate(payment, part.payee, item);
        const Heading heading{contracts::month_at(row.time), part.payee, customer, row.currency,
                              part.amount < 0};
        Bill& bill = bills_[heading];
        const std::size_t before = bill.items.size();
        const Item* added = add_to_bill(bill, std::move(item));
        items_ += bill.items.size() - before;
        own = own == nullptr ? added : own;
    };
    charge({payment.seller, payment.entry, payment.gross}, payment.buyer);
    for (const Part& part : payment.parts) {
        charge(part, payment.seller);
    }
    if (items_ > kInvoiceItemsMax) {
        return fail(Code::kTooLong,
                    "more than 500,000 items need an invoice; ask for fewer months, or use "
                    "`sanquan statement`");
    }
    return own;
}

Status Invoicing::each_invoice(ByteView prefix,
                               const std::function<void(const wire::InvoiceRecord&)>& visit) const {
    return source_.scan(prefix, [&](const Bytes& /*key*/, const Bytes& value) {
        wire::InvoiceRecord invoice;
        SANQUAN_ASSERT(invoice.ParseFromString(value));
        if (invoice.voided_ms() > query_.recorded_until.value) {
            invoice.clear_voided_ms();
            invoice.clear_reason();
        }
        if (invoice.recorded_ms() <= query_.recorded_until.value &&
            (query_.currency.empty() || query_.currency == invoice.terms().total().currency())) {
            visit(invoice);
        }
    });
}

// The invoices that name the refunded sale, or else those that cover its months as a whole. This needs no old blocks.
Status Invoicing::find_corrected(const Heading& heading, Item& item) const {
    const auto order = contracts::peek<wire::OrderRecord>(source_.state, keys::order(item.sale));
    const auto first =
        order ? contracts::month_number(contracts::month_at({order->settled_ms()})) : std::nullopt;
    if (!first) {
        return {};
    }
    const std::uint32_t last =
        order->paid().empty() ? contracts::month_number(heading.month).value_or(0) : *first;
    std::set<std::string> general;
    const auto note = [&](const wire::InvoiceRecord& invoice) {
        const wire::RecordInvoice& terms = invoice.terms();
        if (invoice.voided_ms() != 0 || terms.credit_note() ||
            terms.total().currency() != heading.currency) {
            return;
        }
        if (std::ranges::count(terms.sales(), item.sale) > 0) {
            item.corrects.insert(terms.number());
        } else if (terms.sales().empty() && invoice.recorded_ms() >= order->settled_ms()) {
            general.insert(terms.number());
        }
    };
    for (std::uint32_t month = *first; month <= last; ++month) {
        SANQUAN_TRY(each_invoice(
            keys::invoice(heading.issuer, contracts::month_text(month), heading.customer, ""),
            note));
    }
    if (item.corrects.empty()) {
        item.corrects = std::move(general);
    }
    return {};
}

Status Invoicing::match() {
    // The party sees all of its own entries, so that it finds one with a wrong customer.
    std::set<Bytes> prefixes;
    for (const std::string& month : query_.months) {
        prefixes.insert(keys::join({"invoice", source_.party, month, ""}));
    }
    for (const auto& [heading, bill] : bills_) {
        if (heading.customer == source_.party) {
            prefixes.insert(keys::invoice(heading.issuer, heading.month, heading.customer, ""));
        }
    }
    for (const Bytes& prefix : prefixes) {
        SANQUAN_TRY(each_invoice(prefix, [&](const wire::InvoiceRecord& invoice) {
            const wire::RecordInvoice& terms = invoice.terms();
            const Heading heading{terms.month(), invoice.issuer(), terms.customer(),
                                  terms.total().currency(), terms.credit_note()};
            bills_[heading].recorded.push_back(invoice);
        }));
    }
    for (auto& [heading, bill] : bills_) {
        cover_items(bill);
        for (Item& item : bill.items) {
            item.is_withheld = item.is_withheld && bill.recorded.empty();
            SANQUAN_TRY(heading.is_credit_note ? find_corrected(heading, item) : Status());
        }
    }
    return {};
}

}  // namespace sanquan::accounting
