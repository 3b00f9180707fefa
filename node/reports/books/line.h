// A payment from the side of one party: the columns that a statement has beside debit and credit. Pure.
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
