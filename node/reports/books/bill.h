// What one issuer must invoice to one customer for a month, and how its invoices cover that. Pure.
//
// Example: three sales of 100 fen each include 6 % VAT. An invoice for 150 that names the third
// sale covers that one and 50 of the first. An invoice for 300 would cover all three, and contain
// 17 fen of VAT. With `rounds_by_invoice`, the sales then show 6, 5 and 6, which add up to it.
// Otherwise each is rounded alone, to 6.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/codec/invoice.pb.h"
#include "node/reports/books/line.h"

namespace sanquan::accounting {

enum class VatBasis : std::uint8_t { kIncluded, kNotIncluded, kAssumed, kNotStated, kExempt };

// What one invoice can cover.
struct Heading {
    std::string month;
    std::string issuer;
    std::string customer;
    std::string currency;
    bool is_credit_note = false;
    auto operator<=>(const Heading&) const = default;
};

// The payments of one sale under one heading, at one rate. Its sums are positive for refunds too.
struct Item {
    std::size_t serial = 0;
    std::string sale;  // the order, else the licence, else the row
    Entry entry = Entry::kOther;
    VatBasis basis = VatBasis::kNotStated;
    std::uint32_t rate = 0;
    TimeMs time;  // of the first payment
    std::string asset;
    std::string order;  // this and the reference as far as the party may see them
    std::string reference;
    // SECURITY: a share that follows from other parties' grants stays its payee's secret until that records an invoice.
    bool is_withheld = false;
    Sum calls = 0;
    Sum paid = 0;
    Sum invoiced = 0;
    std::optional<Sum> vat_on_invoice;  // without it, the item is rounded alone
    std::set<std::string> invoices;
    std::set<std::string> corrects;

    [[nodiscard]] Sum vat() const;
    [[nodiscard]] Sum total() const {
        return basis == VatBasis::kNotIncluded ? paid + vat() : paid;
    }
};

struct Bill {
    std::deque<Item> items;  // the oldest first
    std::multimap<std::string, Item*> by_sale;
    std::vector<wire::InvoiceRecord> recorded;  // void ones too, and red ones that reverse them
    std::map<std::string, Sum> standing;

    // Returns the item that it became or joined.
    const Item* add(Item item);
    // Each invoice first covers the sales that it names. What is left of it covers the oldest ones.
    void cover_items(bool rounds_by_invoice);
};

// The invoice that a red one takes back without a refund; empty for any other.
std::string reversed_by(const wire::RecordInvoice& terms);

// By number, what red invoices have left of each total. Void and wholly reversed invoices are absent.
std::map<std::string, Sum> standing_totals(const std::vector<wire::InvoiceRecord>& invoices);

}  // namespace sanquan::accounting
