// Goal: dividing a price loses no money, and only the seller pays for rounding the owners up.
// Method: every small price against a grid of splits.
#include "contracts/money/portions.h"

#include "tests/support/catch.h"

namespace sanquan::contracts {

TEST_CASE("rounding costs only the seller a whole minor unit", "[contracts][portions]") {
    using Kind = Portion::Kind;
    const std::uint32_t seller = GENERATE(0U, 1U, 3'000U);
    const std::uint32_t fee = GENERATE(0U, 600U, 3'333U);
    const std::uint32_t owner = GENERATE(1U, 1'000U, 3'333U);
    const std::vector<Portion> portions{
        {"seller", seller, Kind::kSeller},
        {"tax", fee, Kind::kFee},
        {"first", owner, Kind::kOwner},
        {"second", kBasisPointsWhole - seller - fee - owner, Kind::kOwner}};
    for (std::uint64_t price = 0; price < 120; ++price) {
        CAPTURE(seller, fee, owner, price);
        const auto parts = divide_price(Amount(price), portions);
        Amount sum = parts[0];
        for (std::size_t i = 1; i < parts.size(); ++i) {
            const std::uint64_t exact = price * portions[i].basis_points;
            const Amount up((exact + 9'999) / 10'000);
            const bool rounds_up = portions[i].kind == Kind::kOwner && !parts[0].is_zero();
            REQUIRE(parts[i] >= (rounds_up ? up : Amount(exact / 10'000)));
            REQUIRE(parts[i] <= up);
            sum = *sum.plus(parts[i]);
        }
        REQUIRE(sum == Amount(price));
    }
}

}  // namespace sanquan::contracts
