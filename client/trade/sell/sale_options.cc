#include "client/trade/sell/sale_options.h"

#include <algorithm>
#include <utility>

namespace sanquan::trade {

void SaleOption::set(std::string value) {
    text = std::move(value);
    is_set = true;
}

bool SaleOption::set_default(const std::string& value) {
    if (is_set) {
        return false;
    }
    set(value);
    return true;
}

void SaleOption::append(const std::string& item, const char* separator) {
    set(text.empty() ? item : text + separator + item);
}

void SaleOption::clear() { *this = {name, scope}; }

SaleOption* SaleOptions::find(std::string_view name) {
    const auto* found = std::ranges::find_if(
        kSaleOptions, [&](auto option) { return (this->*option).name == name; });
    return found == kSaleOptions.end() ? nullptr : &(this->*(*found));
}

bool SaleOptions::empty() const {
    return std::ranges::none_of(kSaleOptions,
                                [this](auto option) { return (this->*option).is_set; });
}

}  // namespace sanquan::trade
