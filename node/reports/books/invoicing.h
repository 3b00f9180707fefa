// What one party must invoice and be invoiced for, matched with the invoices on the ledger. Pure.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "ledger/codec/invoice.pb.h"
#include "node/reports/books/line.h"

namespace sanquan::accounting {

enum class VatBasis : std::uint8_t { kIncluded, kNotIncluded, kAssumed, kNotStated };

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
    std::vector<wire::InvoiceRecord> recorded;  // void ones too
};

class Invoicing {
  public:
    // Both must outlive it.
    Invoicing(const Source& source, const InvoiceQuery& query) : source_(source), query_(query) {}

    // `row` is as the reader sees it.
    // Returns the item of the party's own sale, purchase or part, if it has one. That stays valid. kTooLong.
    Result<const Item*> add(const Payment& payment, const journal::Row& row,
                            const Details& details);
    // Call it once, after the last payment. It passes on the errors of a scan.
    Status match();

    [[nodiscard]] const std::map<Heading, Bill>& bills() const { return bills_; }

  private:
    void find_rate(const Payment& payment, const std::string& issuer, Item& item) const;
    Status each_invoice(ByteView prefix,
                        const std::function<void(const wire::InvoiceRecord&)>& visit) const;
    Status find_corrected(const Heading& heading, Item& item) const;

    const Source& source_;
    const InvoiceQuery& query_;
    std::map<Heading, Bill> bills_;
    std::size_t items_ = 0;
};

}  // namespace sanquan::accounting
