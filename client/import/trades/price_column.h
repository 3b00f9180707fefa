// Reads the prices of a table. Currency and unit may stand in the cell, in a column, in the heading or in a title row.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/columns.h"
#include "client/import/trades/unit_words.h"
#include "client/support/language.h"
#include "ledger/base/amount.h"

namespace sanquan::imports {

struct RowPrice {
    Amount amount;
    std::string currency;
};

struct PriceRules {
    std::string currency;   // for rows that name none; empty means CNY
    char decimal_sign = 0;  // 0: the one that most prices of the table use
    std::function<Result<unsigned>(const std::string& currency)> exponent_of;
    bool reads_as_before = false;     // see earlier_units.h
    bool drops_joined_units = false;  // as releases up to 0985a185 did; see joined_units.h
    bool has_options = true;          // a refusal may advise --currency and --decimal
};

// Whether the row is a second line of the header, which may hold the unit.
bool is_unit_row(const SheetTable& table, const SheetRow& row);

// The columns such as 单位 in which some row states the unit of its price.
std::vector<std::size_t> unit_columns_in_use(const SheetTable& table, const PriceRules& rules);

// The currency that a cell names, as "USD" or 美元 do; empty if it names none.
std::string currency_named(const std::string& cell, const PriceRules& rules);

// Whether two figures differ by no more than rounding to two decimals explains.
bool is_same_figure(double one, double other);

class PriceColumn {
  public:
    PriceColumn(const SheetTable& table, PriceRules rules, const Language& language);

    // Never rounds. kBadAmount.
    [[nodiscard]] Result<RowPrice> read(const SheetRow& row) const;

    // The number in any column, in that column's unit. It is inexact, so it serves only comparisons.
    [[nodiscard]] std::optional<double> figure(const SheetRow& row, std::size_t column) const;
    // The column's unit: 10,000 for 万元.
    [[nodiscard]] double scale_of(std::size_t column) const;

  private:
    void read_heading_and_titles();
    void read_notes();
    [[nodiscard]] Result<CellNumber> read_number(const std::string& digits, char sign) const;
    [[nodiscard]] const char* currency_advice() const;
    // `own` is what the row and the heading state, and `used` has exactly one currency.
    [[nodiscard]] Status check_notes(const SheetRow& row, const PriceUnit& used,
                                     PriceUnit own) const;

    const SheetTable& table_;
    PriceRules rules_;
    Language language_;
    std::vector<std::size_t> unit_columns_;
    PriceUnit heading_;
    PriceUnit unit_;  // of the whole column, from the heading and the titles
    std::string unit_words_;
    bool is_unit_clear_ = true;
    std::map<UnitMention, std::string> notes_;  // units that are not applied, with their texts
    std::vector<std::pair<std::size_t, bool>>
        remarks_;  // other columns, and whether they hold remarks
};

}  // namespace sanquan::imports
