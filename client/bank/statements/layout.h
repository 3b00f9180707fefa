// Which column of a statement holds what. Banks compose headings from a few words, so patterns stand for them.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/column_report.h"
#include "client/import/sheets/columns.h"

namespace sanquan::bank::statements {

enum class Field : std::uint8_t {
    kDate,
    kTime,
    kValueDate,
    kAmount,
    kCredit,
    kDebit,
    kDirection,
    kBalance,
    kDayBalance,
    kCurrency,
    kName,
    kAccount,
    kBank,
    kParty,
    kPayerName,
    kPayerAccount,
    kPayerBank,
    kPayeeName,
    kPayeeAccount,
    kPayeeBank,
    kOwnAccount,
    kSerial,
    kStatus,
    kReversal,
    kReturn,
    kType,
    kRemark,
};
constexpr std::size_t kFieldCount = static_cast<std::size_t>(Field::kRemark) + 1;

// The Chinese characters of a heading or word if it has any, and otherwise its small letters. Units such as (元) go.
std::string word_key(std::string_view text);

// Whether a cell is a number or a date, which no header has.
bool has_figure(const imports::SheetRow& row);

// The user's --columns, with one element for each Field, and then credit_code and debit_code. kBadRequest.
using ColumnChoices = std::vector<imports::SheetField>;
Result<ColumnChoices> read_column_choices(const std::vector<std::string>& typed,
                                          const Language& language);

class Layout {
  public:
    Layout() = default;
    Layout(imports::SheetRow header, const ColumnChoices& choices);

    // The best column comes first.
    [[nodiscard]] const std::vector<std::size_t>& columns(Field field) const {
        return columns_.at(static_cast<std::size_t>(field));
    }
    // Every column whose heading fits a field of money. Empty if the user chose.
    [[nodiscard]] const std::vector<std::size_t>& candidates(Field field) const {
        return candidates_.at(static_cast<std::size_t>(field));
    }
    // Gives `fields` only the columns of `choice`, unless that is empty.
    void replace(std::initializer_list<Field> fields, const std::map<Field, std::size_t>& choice);
    // The sides that the user or the heading gives to the codes in the column of directions.
    [[nodiscard]] const std::map<std::string, int>& side_codes() const { return side_codes_; }
    [[nodiscard]] bool has(Field field) const { return !columns(field).empty(); }
    [[nodiscard]] std::size_t field_count() const;
    [[nodiscard]] const imports::SheetRow& header() const { return header_; }
    [[nodiscard]] bool has_same_columns(const Layout& other) const {
        return columns_ == other.columns_ &&
               (other.side_codes_ == side_codes_ || side_codes_.empty());
    }

    // The name of a field that a statement needs and this layout lacks; empty if there is none.
    [[nodiscard]] std::string lacking() const;
    [[nodiscard]] imports::ColumnReport report() const;

    // The first of the field's cells that holds a value.
    [[nodiscard]] std::string text(const imports::SheetRow& row, Field field) const;

  private:
    void take_choices(const ColumnChoices& choices);
    void keep_candidates(std::initializer_list<Field> fields, const ColumnChoices& choices);
    void take_side_codes(const ColumnChoices& choices);
    [[nodiscard]] std::string_view field_at(std::size_t column) const;

    imports::SheetRow header_;
    std::array<std::vector<std::size_t>, kFieldCount> columns_;
    std::array<std::vector<std::size_t>, kFieldCount> candidates_;
    std::map<std::string, int> side_codes_;
    std::string unmet_choice_;
};

}  // namespace sanquan::bank::statements
