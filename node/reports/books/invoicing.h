// What one party must invoice and be invoiced for, matched with the invoices on the ledger. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "ledger/codec/invoice.pb.h"
#include "node/reports/books/bill.h"

namespace sanquan::accounting {

constexpr std::size_t kInvoiceItemsMax = 500'000;  // BOUND: about 300 MB

class Invoicing {
  public:
    // The source must live until match() returns.
    Invoicing(const Source& source, InvoiceQuery query)
        : source_(source), query_(std::move(query)) {}

    // `row` is as the reader sees it.
    // Returns the item of the party's own sale, purchase or part, if it has one. That stays valid. kTooLong.
    Result<const Item*> add(const Payment& payment, const journal::Row& row,
                            const Details& details);
    // Call it once, after the last payment. It passes on the errors of a scan.
    Status match();

    [[nodiscard]] const std::map<Heading, Bill>& bills() const { return bills_; }
    [[nodiscard]] std::size_t items() const { return items_; }
    // Orders whose price may be invoiced while it is in escrow. Null unless the query asks for them.
    [[nodiscard]] const std::map<Heading, Bill>* prepaid() const {
        return query_.is_as_issued ? &prepaid_ : nullptr;
    }

  private:
    void find_rate(const Payment& payment, const std::string& issuer, TimeMs usual_at,
                   Item& item) const;
    [[nodiscard]] bool is_in_part(const Heading& heading) const;
    const Item* keep(std::map<Heading, Bill>& bills, const Heading& heading, Item item);
    Result<const Item*> find_advance(const Payment& payment);
    const Item* add_prepaid(const Payment& payment, const Item* advance, Item item);
    Result<std::vector<wire::InvoiceRecord>> load_blue_invoices(ByteView prefix) const;
    Status each_invoice(ByteView prefix,
                        const std::function<void(const wire::InvoiceRecord&)>& visit) const;
    Status find_corrected(const Heading& heading, Item& item) const;

    const Source& source_;
    InvoiceQuery query_;
    std::map<Heading, Bill> bills_;
    std::map<Heading, Bill> prepaid_;
    // By the prefix of their keys and by order: the invoices for prepaid prices, as the statement's later lines show them.
    std::map<Bytes, std::map<std::string, Item>> advances_;
    std::size_t items_ = 0;
};

}  // namespace sanquan::accounting
