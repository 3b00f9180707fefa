// Tells money from dates, codes and counts in the columns of an invoice list that no field reads. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::books {

// `kind` names a row of words/invoice_headings.tsv.
bool heading_has(std::string_view heading, std::string_view kind);

// Whether the whole cell is one of those words.
bool cell_says(std::string_view cell, std::string_view kind);

// The code of the currency that a heading or a cell names; empty if it names none.
std::string currency_named(std::string_view text);

struct UnreadCell {
    std::string heading;
    std::string text;

    // Whether the total may be other than the row's `amount`, which may be empty. A number is money unless something explains it.
    [[nodiscard]] bool casts_doubt_on(std::string_view amount) const;
};

}  // namespace sanquan::books
