// Reads the rows below one header. It first looks at them all, to learn how this bank writes dates, numbers and signs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client/bank/statements/draft.h"
#include "client/bank/statements/layout.h"
#include "client/import/sheets/date_column.h"

namespace sanquan::bank::statements {

// Errors name the cell and its value, and leave the row's place to the caller.
class LineReader {
  public:
    LineReader(Layout layout, std::span<const imports::SheetRow> rows, const Reading& reading);

    [[nodiscard]] const Layout& layout() const { return layout_; }
    [[nodiscard]] char decimal_sign() const { return decimal_sign_; }
    [[nodiscard]] bool has_negative_debits() const { return has_negative_debits_; }
    [[nodiscard]] bool has_bare_codes() const { return has_bare_codes_; }

    // Empty for a row without a date.
    [[nodiscard]] Result<std::string> day(const imports::SheetRow& row) const;
    [[nodiscard]] Result<std::optional<std::int64_t>> money(const imports::SheetRow& row,
                                                            Field field) const;
    [[nodiscard]] Result<std::optional<std::int64_t>> balance(const imports::SheetRow& row) const;
    [[nodiscard]] bool has_amount(const imports::SheetRow& row) const;
    // As side_of, for the column of directions.
    [[nodiscard]] int stated_side(const imports::SheetRow& row) const;
    [[nodiscard]] bool has_party(const imports::SheetRow& row) const;

    // Everything but the line's day and place. `scope` is what the titles say.
    [[nodiscard]] Result<Entry> read(const imports::SheetRow& row, Scope scope) const;

  private:
    void learn_habits(const imports::SheetRow& row);
    [[nodiscard]] bool is_bare_code(const std::string& word) const;
    [[nodiscard]] bool is_own(const imports::SheetRow& row, Field field, const Scope& scope) const;
    [[nodiscard]] Result<std::string> remark(const imports::SheetRow& row) const;
    Status read_amount(const imports::SheetRow& row, Entry& entry) const;
    Status read_posting(const imports::SheetRow& row, Entry& entry) const;
    void read_party(const imports::SheetRow& row, Entry& entry) const;
    void read_scope(const imports::SheetRow& row, Scope& scope) const;
    [[nodiscard]] tl::unexpected<Error> refuse(const imports::SheetRow& row, std::size_t column,
                                               const Error& error) const;

    Layout layout_;
    const Reading& reading_;
    std::vector<std::pair<std::size_t, imports::DateColumn>> dates_;
    char decimal_sign_;
    std::ptrdiff_t signed_debit_votes_ = 0;
    int side_of_code_one_;
    bool has_negative_debits_ = false;
    bool has_bare_codes_ = false;
    bool has_signed_amounts_ = false;
    bool keeps_long_numbers_ = false;
};

}  // namespace sanquan::bank::statements
