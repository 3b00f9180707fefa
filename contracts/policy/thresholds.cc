#include "contracts/policy/thresholds.h"

#include <optional>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/rows.h"

namespace sanquan::contracts::policy {
namespace {

constexpr std::string_view kYuan = "CNY";
constexpr std::uint64_t kThresholdFen = 10'000'000;

// Multiplies byte by byte, because both factors can exceed 64 bits.
Result<Amount> product_of(Amount left, Amount right) {
    Amount sum;
    for (const char byte : right.encode()) {
        SANQUAN_TRY_ASSIGN(const Amount shifted, sum.times(256));
        SANQUAN_TRY_ASSIGN(const Amount part, left.times(static_cast<unsigned char>(byte)));
        SANQUAN_TRY_ASSIGN(sum, shifted.plus(part));
    }
    return sum;
}

// Both amounts in one unit. Cross-multiplying rounds nothing, so no price slips below a threshold.
std::optional<std::pair<Amount, Amount>> in_one_unit(const ReadView& view, Height height,
                                                     const Quantity& price, const Quantity& yuan) {
    const auto row = find_row(view, height, kThresholdTable, price.unit);
    if (!row || !row->has_threshold()) {
        return std::nullopt;
    }
    const auto scaled_price = price.number.times(kThresholdFen);
    const auto scaled_yuan = product_of(yuan.number, amount_of(row->threshold()));
    if (!scaled_price || !scaled_yuan) {
        return std::nullopt;
    }
    return std::pair(*scaled_price, *scaled_yuan);
}

}  // namespace

Truth compare_converted(const ReadView& view, Height height, const Comparison& comparison,
                        std::string_view value, std::string_view bound) {
    const bool price_is_left = comparison.converted == Converted::kLeft;
    const auto price = quantity_of(price_is_left ? value : bound);
    const auto yuan = quantity_of(price_is_left ? bound : value);
    // SECURITY: only the price is converted. A cover or valuation in a currency that has lost its value would otherwise
    // count at its old threshold.
    const bool converts = price && yuan && yuan->unit == kYuan && price->unit != kYuan;
    const auto both = converts ? in_one_unit(view, height, *price, *yuan) : std::nullopt;
    if (!both) {
        return compare(comparison, value, {Bound(std::string(bound))});
    }
    const auto [left, right] = price_is_left ? *both : std::pair(both->second, both->first);
    return compare(comparison, left.to_string(), {Bound(right.to_string())});
}

std::string_view threshold_mistake(const wire::RuleRow& row) {
    if (!row.has_threshold()) {
        return {};
    }
    const wire::Money& money = row.threshold();
    if (row.table() != kThresholdTable || !row.sector().empty()) {
        return "a threshold belongs in the list price-threshold, and applies to all sectors";
    }
    if (check_money(money).refused() || amount_of(money).is_zero() ||
        money.currency() != row.key()) {
        return "give an amount above zero with its currency as the key";
    }
    return row.key() == kYuan ? "thresholds in yuan stand in the requirements; change those" : "";
}

}  // namespace sanquan::contracts::policy
