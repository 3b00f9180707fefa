#include "node/reports/books/invoicing.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/invoices/exemption.h"
#include "contracts/invoices/months.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/money/vat.h"
#include "ledger/base/checksum.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/invoice_keys.h"
#include "ledger/model/invoice_links.h"

namespace sanquan::accounting {
namespace {

std::string sale_of(const Payment& payment, const journal::Row& row) {
    if (payment.order) {
        return payment.order->id();
    }
    return payment.licence.empty() ? id_of(row.place) : payment.licence;
}

// A refund without a credit note of its own size. A smaller invoice for its sale may account for it.
struct OpenRefund {
    std::string order;
    Sum rest = 0;
    TimeMs time;
    Bill* bill = nullptr;  // both are null if it lies after the period
    Item* item = nullptr;
};

using OpenRefunds = std::map<Heading, std::vector<OpenRefund>>;  // by the heading of their sales

// The state knows the refunds that the period's blocks do not show.
void add_later_refunds(const Source& source, const Heading& heading, const Bill& bill,
                       std::map<std::string, Sum>& seen, OpenRefunds& found) {
    for (const Item& item : bill.items) {
        const std::string prepaid = link_target(kPrepaidLink, item.sale);
        const std::string order = prepaid.empty() ? item.sale : prepaid;
        const auto refund = contracts::peek<wire::RefundRecord>(source.state, keys::refund(order));
        if (!refund || refund->seller() != heading.issuer || refund->buyer() != heading.customer) {
            continue;
        }
        Item later = item;
        later.paid = sum_of(contracts::amount_of(refund->refunded())) - seen[order];
        if (later.paid > 0) {
            found[heading].push_back({order, later.total(), {refund->refunded_ms()}});
        }
    }
}

OpenRefunds find_open_refunds(const Source& source, std::map<Heading, Bill>& bills) {
    const auto month_of = [](std::uint64_t ms) {
        return contracts::month_number(contracts::month_at({ms})).value_or(0);
    };
    OpenRefunds found;
    std::map<std::string, Sum> seen;
    for (auto& [heading, bill] : bills) {
        if (!heading.is_credit_note) {
            continue;
        }
        for (Item& item : bill.items) {
            const auto order =
                contracts::peek<wire::OrderRecord>(source.state, keys::order(item.sale));
            if (!order) {
                continue;
            }
            seen[item.sale] += order->seller() == heading.issuer ? item.paid : 0;
            const Sum rest = item.total() - item.invoiced;
            const auto last =
                month_of(order->paid().empty() ? item.time.value : order->settled_ms());
            for (auto month = month_of(order->placed_ms()); rest > 0 && month <= last; ++month) {
                const Heading sold{contracts::month_text(month), heading.issuer, heading.customer,
                                   heading.currency};
                found[sold].push_back({item.sale, rest, item.time, &bill, &item});
            }
        }
    }
    for (const auto& [heading, bill] : bills) {
        if (!heading.is_credit_note && std::ranges::any_of(bill.recorded, [](const auto& one) {
                return one.terms().credit_note();
            })) {
            add_later_refunds(source, heading, bill, seen, found);
        }
    }
    return found;
}

// Sets refunds against one month's invoices, where those were lowered by exactly as much. Anything less exact could hide a missing invoice.
class RefundNetting {
  public:
    // `sales` is null if the month lies before the period. Both must outlive it.
    RefundNetting(const std::vector<wire::InvoiceRecord>& invoices, Bill* sales)
        : sales_(sales), standing_(standing_totals(invoices)) {
        for (const wire::InvoiceRecord& invoice : invoices) {
            if (invoice.voided_ms() != 0) {
                continue;
            }
            if (!reversed_by(invoice.terms()).empty()) {
                reds_.push_back(&invoice);
            } else if (!invoice.terms().credit_note()) {
                blues_.emplace(total_of(invoice), &invoice);
            }
        }
        std::ranges::stable_sort(reds_, std::greater(), &wire::InvoiceRecord::recorded_ms);
        for (const auto& [number, total] : standing_) {
            gap_ -= total;
        }
        if (sales != nullptr) {
            for (const Item& item : sales->items) {
                gap_ += item.total();
            }
        }
    }

    // One new invoice may account for all refunds, for a single one, or for those that remain.
    void net(std::vector<OpenRefund> refunds) {
        std::erase_if(refunds, [&](const OpenRefund& one) {
            return (one.item != nullptr && one.item->invoiced == one.item->total()) ||
                   (sales_ != nullptr && sale_behind(one) == nullptr);
        });
        if (refunds.empty() || net_together(refunds)) {
            return;
        }
        std::erase_if(refunds, [&](const OpenRefund& one) { return net_together({&one, 1}); });
        if (!refunds.empty()) {
            std::ignore = net_together(refunds);
        }
    }

  private:
    static Sum total_of(const wire::InvoiceRecord& invoice) {
        return sum_of(contracts::amount_of(invoice.terms().total()));
    }

    [[nodiscard]] Item* sale_behind(const OpenRefund& refund) const {
        for (const std::string& sale : {refund.order, std::string(kPrepaidLink) + refund.order}) {
            for (auto [at, end] = sales_->by_sale.equal_range(sale); at != end; ++at) {
                if (at->second->total() - at->second->invoiced >= refund.rest) {
                    return at->second;
                }
            }
        }
        return nullptr;
    }

    // Without the month's sales, only the order of the entries tells a smaller replacement from another sale's invoice.
    [[nodiscard]] bool is_replaced(const wire::InvoiceRecord& red, Sum less,
                                   TimeMs refunded) const {
        const auto follows = [&](Sum total) {
            const auto [first, end] = blues_.equal_range(total);
            return std::any_of(first, end, [&](const auto& blue) {
                return blue.second->recorded_ms() >= red.recorded_ms() &&
                       blue.second->terms().number() != reversed_by(red.terms());
            });
        };
        return follows(total_of(red) - less) &&
               (sales_ != nullptr ||
                (red.recorded_ms() >= refunded.value && !follows(total_of(red))));
    }

    bool net_together(std::span<const OpenRefund> refunds) {
        Sum sum = 0;
        TimeMs last;
        for (const OpenRefund& one : refunds) {
            sum += one.rest;
            last = std::max(last, one.time);
        }
        if (sales_ != nullptr && sum > gap_) {
            return false;
        }
        const auto red = std::ranges::find_if(
            reds_, [&](const auto* one) { return is_replaced(*one, sum, last); });
        if (red != reds_.end()) {
            cover(refunds, reversed_by((*red)->terms()), (*red)->terms().number());
            reds_.erase(red);
            return true;
        }
        // A pair that cancels out is left out of a list, so the smaller invoice may stand alone.
        if (sales_ == nullptr || sum != gap_ || !std::ranges::all_of(refunds, [&](const auto& one) {
                const Item* sale = sale_behind(one);
                return one.item != nullptr && sale != nullptr && sale->total() > one.rest &&
                       !stands_in_full(*sale, one.time);
            })) {
            return false;
        }
        return cover_by_later_invoice(refunds, sum, last);
    }

    // An invoice for the whole price that predates the refund still needs its red one.
    [[nodiscard]] bool stands_in_full(const Item& sale, TimeMs refunded) const {
        const auto [first, end] = blues_.equal_range(sale.total());
        return std::any_of(first, end, [&](const auto& blue) {
            return blue.second->recorded_ms() < refunded.value &&
                   blue.second->recorded_ms() >= sale.time.value &&
                   standing_.contains(blue.second->terms().number());
        });
    }

    bool cover_by_later_invoice(std::span<const OpenRefund> refunds, Sum sum, TimeMs refunded) {
        const Item* sale = sale_behind(refunds[0]);
        const Sum least = sale == nullptr ? 0 : sale->total() - sale->invoiced - sum;
        const auto later =
            std::find_if(blues_.lower_bound(least), blues_.end(), [&](const auto& blue) {
                return blue.second->recorded_ms() >= refunded.value &&
                       standing_.contains(blue.second->terms().number());
            });
        if (later != blues_.end()) {
            cover(refunds, later->second->terms().number(), later->second->terms().number());
        }
        return later != blues_.end();
    }

    void cover(std::span<const OpenRefund> refunds, const std::string& blue,
               const std::string& red) {
        for (const OpenRefund& refund : refunds) {
            const auto add = [&](Bill* bill, Item* item, const std::string& number) {
                if (bill != nullptr && item != nullptr) {
                    item->invoiced += refund.rest;
                    item->invoices.insert(number);
                    bill->standing[number] += refund.rest;
                }
            };
            add(sales_, sales_ == nullptr ? nullptr : sale_behind(refund), blue);
            add(refund.bill, refund.item, red);
            if (refund.item != nullptr) {
                refund.item->corrects = {blue};
            }
            gap_ -= refund.rest;
        }
    }

    Bill* sales_;
    Sum gap_ = 0;  // what the sales lack
    std::map<std::string, Sum> standing_;
    std::vector<const wire::InvoiceRecord*>
        reds_;  // those that no refund has used, the newest first
    std::multimap<Sum, const wire::InvoiceRecord*> blues_;
};

}  // namespace

// A listing's rate is the one that the buyer saw.
void Invoicing::find_rate(const Payment& payment, const std::string& issuer, TimeMs usual_at,
                          Item& item) const {
    const auto takes = [&](const std::string& subject, TimeMs time) {
        const auto stated = contracts::vat_before(source_.state, subject, time);
        if (stated) {
            item.basis = stated->not_included() ? VatBasis::kNotIncluded : VatBasis::kIncluded;
            item.rate = stated->rate_basis_points();
            if (item.rate == 0 && contracts::is_exempt_before(source_.state, subject, time)) {
                item.basis = VatBasis::kExempt;
            }
        }
        return stated.has_value();
    };
    const auto& order = payment.order;
    const bool is_stated = (order && issuer == order->seller() &&
                            takes(order->listing(), contracts::priced_at(source_.state, *order))) ||
                           takes(issuer, usual_at);
    if (!is_stated && query_.assumed_vat && issuer == source_.party) {
        item.basis = VatBasis::kAssumed;
        item.rate = *query_.assumed_vat;
    }
}

// All bills between two parties share a part, on every node and in every month, so that refunds find their sales.
bool Invoicing::is_in_part(const Heading& heading) const {
    const std::string& other = heading.issuer == source_.party ? heading.customer : heading.issuer;
    return crc32c(other) % query_.parts == query_.part - 1;
}

const Item* Invoicing::keep(std::map<Heading, Bill>& bills, const Heading& heading, Item item) {
    if (!is_in_part(heading)) {
        return nullptr;
    }
    Bill& bill = bills[heading];
    const std::size_t before = bill.items.size();
    item.serial = items_;
    const Item* added = bill.add(std::move(item));
    items_ += bill.items.size() - before;
    return added;
}

// Null unless the payment moves the price of the party's order, and that was invoiced in advance. This needs no old blocks.
Result<const Item*> Invoicing::find_advance(const Payment& payment) {
    const bool sells = payment.seller == source_.party;
    if (!payment.moves_price || sells == (payment.buyer == source_.party)) {
        return nullptr;
    }
    const std::string month = contracts::month_at({payment.order->placed_ms()});
    const auto [known, is_new] =
        advances_.try_emplace(sells ? keys::join({"invoice", payment.seller, month, ""})
                                    : keys::invoice(payment.seller, month, payment.buyer, ""));
    auto& advances = known->second;
    if (is_new) {
        SANQUAN_TRY_ASSIGN(const auto invoices, load_blue_invoices(known->first));
        for (const wire::InvoiceRecord& invoice : invoices) {
            const wire::RecordInvoice& terms = invoice.terms();
            for (const std::string& sale : terms.sales()) {
                if (const std::string order = link_target(kPrepaidLink, sale); !order.empty()) {
                    Item& item =
                        advances[keys::join({terms.customer(), terms.total().currency(), order})];
                    item.serial = items_++;
                    item.invoiced += sum_of(contracts::amount_of(terms.total()));
                    item.invoices.insert(terms.number());
                }
            }
        }
    }
    const wire::Money& price = payment.order->price();
    const auto found =
        advances.find(keys::join({payment.buyer, price.currency(), payment.order->id()}));
    if (found == advances.end()) {
        return nullptr;
    }
    Item& item = found->second;
    item.paid = sum_of(contracts::amount_of(price));
    item.invoiced = std::min(item.invoiced, item.paid);
    return &item;
}

// An order that is invoiced in advance follows the buyer's money: the price when it is paid, and a credit note for all that returns.
const Item* Invoicing::add_prepaid(const Payment& payment, const Item* advance, Item item) {
    const wire::OrderRecord& order = *payment.order;
    const bool returns = payment.from_buyer < 0;
    const bool is_offered = query_.is_as_issued && !returns && order.paid().empty() &&
                            order.status() != wire::REFUNDED &&
                            (payment.seller == source_.party) != (payment.buyer == source_.party);
    if (payment.from_buyer == 0 || (advance == nullptr && !is_offered)) {
        return advance;
    }
    item.paid = returns ? -payment.from_buyer : payment.from_buyer;
    if (returns && advance != nullptr) {
        item.entry = payment.entry == Entry::kRefund ? Entry::kRefund : Entry::kPrepaymentReturned;
        item.corrects = advance->invoices;
    } else {
        item.entry = Entry::kPrepayment;
        item.sale.insert(0, kPrepaidLink);
    }
    find_rate(payment, payment.seller, {order.placed_ms()}, item);
    const Heading heading{contracts::month_at(item.time), payment.seller, payment.buyer,
                          order.price().currency(), returns};
    const Item* kept = keep(advance == nullptr ? prepaid_ : bills_, heading, std::move(item));
    return advance == nullptr ? nullptr : kept;
}

Result<const Item*> Invoicing::add(const Payment& payment, const journal::Row& row,
                                   const Details& details) {
    // Only a stake in a company has no asset, and its sale bears no VAT.
    if ((payment.gross == 0 && payment.from_buyer == 0) || payment.asset.empty()) {
        return nullptr;
    }
    Item sale;
    sale.sale = sale_of(payment, row);
    sale.time = row.time;
    sale.asset = details.asset;
    sale.order = details.order;
    sale.reference = details.reference;
    SANQUAN_TRY_ASSIGN(const Item* const advance, find_advance(payment));
    const Item* own = payment.moves_price ? add_prepaid(payment, advance, sale) : nullptr;
    // The usual rate is that of the payment, and a refund has its sale's.
    const bool returns_price = payment.gross < 0 && payment.order && !payment.order->paid().empty();
    const TimeMs usual_at = returns_price ? TimeMs{payment.order->settled_ms()} : row.time;
    const auto charge = [&](const Part& part, const std::string& customer) {
        if ((part.payee == source_.party) == (customer == source_.party) ||
            part.entry == Entry::kTax || payment.gross == 0) {
            return;
        }
        Item item = sale;
        item.entry = part.entry;
        item.is_withheld = row.hides_split && !payment.order && part.entry == Entry::kShare &&
                           customer == source_.party;
        item.calls = part.entry == Entry::kCalls ? details.calls : 0;
        item.paid = part.amount < 0 ? -part.amount : part.amount;
        find_rate(payment, part.payee, usual_at, item);
        const Heading heading{contracts::month_at(row.time), part.payee, customer, row.currency,
                              part.amount < 0};
        const Item* added = keep(bills_, heading, std::move(item));
        own = own == nullptr ? added : own;
    };
    if (advance == nullptr) {
        charge({payment.seller, payment.entry, payment.gross}, payment.buyer);
    }
    for (const Part& part : payment.parts) {
        charge(part, payment.seller);
    }
    if (items_ > kInvoiceItemsMax) {
        return fail(Code::kTooLong,
                    "more than 500,000 items need an invoice; ask for fewer months, or divide the "
                    "customers with `sanquan invoices --part 1/20`; `sanquan statement --csv` "
                    "lists every payment");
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

// Without those that are void or wholly reversed.
Result<std::vector<wire::InvoiceRecord>> Invoicing::load_blue_invoices(ByteView prefix) const {
    std::vector<wire::InvoiceRecord> invoices;
    SANQUAN_TRY(
        each_invoice(prefix, [&](const wire::InvoiceRecord& one) { invoices.push_back(one); }));
    const auto standing = standing_totals(invoices);
    std::erase_if(invoices, [&](const wire::InvoiceRecord& one) {
        return one.voided_ms() != 0 || one.terms().credit_note() ||
               !standing.contains(one.terms().number());
    });
    return invoices;
}

// The invoices that name the refunded sale, or else those that cover its months as a whole. This needs no old blocks.
Status Invoicing::find_corrected(const Heading& heading, Item& item) const {
    const auto order = contracts::peek<wire::OrderRecord>(source_.state, keys::order(item.sale));
    const auto first =
        order ? contracts::month_number(contracts::month_at({order->settled_ms()})) : std::nullopt;
    if (!first || !item.corrects.empty()) {
        return {};
    }
    const std::uint32_t last =
        order->paid().empty() ? contracts::month_number(heading.month).value_or(0) : *first;
    std::set<std::string> general;
    for (std::uint32_t month = *first; month <= last; ++month) {
        SANQUAN_TRY_ASSIGN(const auto invoices, load_blue_invoices(keys::invoice(
                                                    heading.issuer, contracts::month_text(month),
                                                    heading.customer, "")));
        for (const wire::InvoiceRecord& invoice : invoices) {
            const wire::RecordInvoice& terms = invoice.terms();
            if (terms.total().currency() != heading.currency) {
                continue;
            }
            if (std::ranges::count(terms.sales(), item.sale) > 0) {
                item.corrects.insert(terms.number());
            } else if (terms.sales().empty() && invoice.recorded_ms() >= order->settled_ms()) {
                general.insert(terms.number());
            }
        }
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
                                  terms.total().currency(),
                                  terms.credit_note() && reversed_by(terms).empty()};
            if (is_in_part(heading)) {
                bills_[heading].recorded.push_back(invoice);
            }
        }));
    }
    // ORDER: a refund's own credit note comes first, and its sale then takes what is netted before any invoice.
    for (auto& [heading, bill] : bills_) {
        if (heading.is_credit_note) {
            bill.cover_items(query_.is_as_issued);
        }
    }
    for (const auto& open :
         query_.is_as_issued ? find_open_refunds(source_, bills_) : OpenRefunds()) {
        const Heading& sold = open.first;
        if (const auto sales = bills_.find(sold); sales != bills_.end()) {
            RefundNetting(sales->second.recorded, &sales->second).net(open.second);
        } else if (std::ranges::count(query_.months, sold.month) == 0) {
            std::vector<wire::InvoiceRecord> invoices;
            SANQUAN_TRY(each_invoice(keys::invoice(sold.issuer, sold.month, sold.customer, ""),
                                     [&](const wire::InvoiceRecord& one) {
                                         if (one.terms().total().currency() == sold.currency) {
                                             invoices.push_back(one);
                                         }
                                     }));
            RefundNetting(invoices, nullptr).net(open.second);
        }
    }
    for (auto& [heading, bill] : bills_) {
        if (!heading.is_credit_note) {
            bill.cover_items(query_.is_as_issued);
        }
        for (Item& item : bill.items) {
            item.is_withheld = item.is_withheld && bill.recorded.empty();
            SANQUAN_TRY(heading.is_credit_note ? find_corrected(heading, item) : Status());
        }
    }
    return {};
}

}  // namespace sanquan::accounting
