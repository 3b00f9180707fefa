// The options of `sell`, as they were typed now or in an earlier run. sale_terms.h reads what they mean. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace sanquan::trade {

enum class OptionScope : std::uint8_t {
    kAsset,
    kListing,
    kAllPlans,  // of a listing too, but a further plan has it from the sale's own unless the user states it
};

struct SaleOption {
    const char* name;  // of the flag, and of the member in a sale's note
    OptionScope scope;
    std::string text = {};  // commas join a list, and line breaks join items that are free text
    bool is_set = false;
    bool is_stated = false;     // by this run; otherwise it is remembered or derived
    bool is_inherited = false;  // by a named plan, from the sale's own

    [[nodiscard]] bool is_of_listing() const { return scope != OptionScope::kAsset; }
    void set(std::string value);
    // Sets it unless it is set, and returns whether it did.
    bool set_default(const std::string& value);
    void append(const std::string& item, const char* separator = ",");
    void clear();
};

struct SaleOptions {
#define SANQUAN_SALE_OPTION(member, name, scope) SaleOption member{name, OptionScope::scope};
#include "client/trade/sell/sale_options.def"
#undef SANQUAN_SALE_OPTION

    // For a name from a note or a table. Null if no option has it.
    SaleOption* find(std::string_view name);
    [[nodiscard]] bool empty() const;
};

inline constexpr auto kSaleOptions = std::to_array({
#define SANQUAN_SALE_OPTION(member, name, scope) &SaleOptions::member,
#include "client/trade/sell/sale_options.def"
#undef SANQUAN_SALE_OPTION
});

}  // namespace sanquan::trade
