// Amounts, currencies, times and account numbers as banks write them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "client/bank/statements/statement.h"
#include "client/import/sheets/sheet.h"

namespace sanquan::bank::statements {

inline bool is_ascii(char c) { return static_cast<unsigned char>(c) < 0x80; }
inline bool has_digit(std::string_view text) {
    return text.find_first_of(imports::kCellDigits) != std::string_view::npos;
}

// As simplified_cell, with one spelling of 账 and 贷.
std::string plain_words(std::string_view text);

// Removes the word once, and says whether it was there.
bool erase_word(std::string& text, std::string_view word);

// Whether a text in lower case has one of the words. An English word must stand alone.
bool mentions(std::string_view text, std::initializer_list<std::string_view> words);

// As much of a cell as fits into a message.
std::string excerpt(std::string_view text);

// The plain text of a cell; empty for a dash and the like.
std::string value_at(const imports::SheetRow& row, std::size_t column);

struct WrittenMoney {
    std::string number;  // without sign and currency
    std::string currency;
    bool is_negative = false;

    // Takes apart -1.00, (1.00), 1.00-, 1.00 DR, ¥1.00 and USD 1.00.
    explicit WrittenMoney(std::string_view text);

    // `decimal_sign` is 0 when it is unknown.
    [[nodiscard]] Result<std::int64_t> minor_units(char decimal_sign, unsigned exponent,
                                                   const Language& language) const;
};

// "-1,234.56".
std::string money_shown(std::int64_t minor_units, unsigned exponent);

// The ISO code of a currency that the text mentions; otherwise empty.
std::string currency_in(std::string_view text);

// Also reads 091405, and the 91405 that a spreadsheet makes of it.
std::optional<int> read_clock(std::string text);

// An account number without its blanks and hyphens.
std::string compact_account(std::string_view text);
bool is_masked(std::string_view account);

}  // namespace sanquan::bank::statements
