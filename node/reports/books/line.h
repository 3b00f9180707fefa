// A payment from the side of one party: the columns that a statement has beside debit and credit. Pure.
//
// Example: a sale for 10,000 fen pays a fee of 300 and an owner's share of 2,000. The seller's line
// has gross 10,000, fee 300, shares 2,000 and net 7,700. The owner's line has gross and net 2,000,
// and the buyer's has cost 10,000.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/reports/books/payment.h"
#include "node/reports/books/source.h"

namespace sanquan::accounting {

struct Figures {
    Sum gross = 0;
    Sum fee = 0;
    Sum tax = 0;
    Sum shares = 0;
    Sum cost = 0;

    [[nodiscard]] Sum net() const { return gross - fee - tax - shares; }
    void add(const Figures& more);
    bool operator==(const Figures&) const = default;

    static std::vector<journal::Column> columns();
    [[nodiscard]] std::vector<journal::Cell> cells() const;
};

struct Details {
    Figures figures;
    Sum calls = 0;
    journal::Cell entry;
    std::string asset;
    std::string order;
    std::string licence;
    std::string reference;  // of a payment without an order

    static std::vector<journal::Column> columns();
    [[nodiscard]] Result<std::vector<journal::Cell>> cells(const Source& source) const;
};

// SECURITY: only the seller learns how the price was divided. Another payee learns its own part, and what `shown` tells.
Details details_of(const Payment& payment, const journal::Row& shown, const std::string& party);

journal::Cell title_cell(const ReadView& state, const std::string& asset);
// Empty for an organisation whose id is no unified social credit code.
journal::Cell credit_code_cell(const std::string& party);

}  // namespace sanquan::accounting
