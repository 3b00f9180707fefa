// Number formats as releases up to dc14a9b understood them.
// Ledgers hold references and identifiers that were made in this way, so it must never change.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sanquan::imports {

struct EarlierFormat {
    bool is_date = false;
    std::string unit;            // every literal of the first section
    std::size_t digits_min = 0;  // of a format such as 000000

    [[nodiscard]] std::string text_of(std::string_view number) const;
};

// `code` is empty for a built-in format.
EarlierFormat make_earlier_format(unsigned id, std::string_view code);

}  // namespace sanquan::imports
