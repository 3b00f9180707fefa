// Goal: however a seller cuts its claims, everybody is paid what one claim would pay, and the invariant sees a wrong meter.
// Method: seeded prices, shares and claims against a sum that is computed apart; one flaw at a time in a sound meter.
#include "contracts/market/meters/meters.h"

#include <map>
#include <random>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/money/balances.h"
#include "contracts/money/portions.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/meter_messages.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

wire::CallOffer offer_at(std::uint64_t price, std::uint32_t per_calls) {
    wire::CallOffer offer;
    *offer.mutable_price() = make_money("CNY", Amount(price));
    offer.set_per_calls(per_calls);
    return offer;
}

// Up to five owners; the seller has the rest, which may be nothing.
std::vector<Portion> random_portions(std::mt19937_64& dice) {
    std::vector<Portion> portions;
    std::uint32_t left = kBasisPointsWhole;
    for (std::uint64_t owners = 1 + (dice() % 5); owners > 0 && left > 0; --owners) {
        const auto share = static_cast<std::uint32_t>(dice() % 8 == 0 ? left : 1 + (dice() % left));
        portions.push_back({"OW" + std::to_string(owners), share, Portion::Kind::kOwner});
        left -= share;
    }
    portions.push_back({"PC", left, Portion::Kind::kSeller});
    return portions;
}

PayoutParts parts_by(const std::vector<Portion>& portions, Amount sum) {
    PayoutParts parts;
    const auto amounts = divide_price(sum, portions);
    for (std::size_t i = 0; i < portions.size(); ++i) {
        parts[portions[i].payee] = amounts[i];
    }
    return parts;
}

std::int64_t as_number(Amount amount) { return std::stoll(amount.to_string()); }

TEST_CASE("claims of any size pay each payee its part of the sum", "[contracts][meters]") {
    for (std::uint64_t seed = 1; seed <= 150; ++seed) {
        CAPTURE(seed);
        std::mt19937_64 dice(seed);
        const std::uint64_t price = 1 + (dice() % 7);
        const auto per_calls = static_cast<std::uint32_t>(1 + (dice() % 9));
        const wire::CallOffer offer = offer_at(price, per_calls);
        const bool owners_change = seed % 3 == 0;
        std::vector<Portion> portions = random_portions(dice);
        wire::MeterRecord meter;
        meter.set_seller("PC");
        std::map<std::string, std::int64_t> got;
        std::int64_t paid = 0;
        for (std::uint64_t calls = 0; calls < 200;) {
            const Amount before = *cost_of_calls(offer, calls);
            calls += 1 + (dice() % 3);
            const Amount after = *cost_of_calls(offer, calls);
            if (owners_change && dice() % 5 == 0) {
                portions = random_portions(dice);
            }
            const PayoutParts due = parts_by(portions, after);
            for (const auto& [payee, part] : split_growth(*meter.mutable_rounding(), meter.seller(),
                                                          "CNY", parts_by(portions, before), due)) {
                got[payee] += as_number(part);
                paid += as_number(part);
            }
            bool holds =
                paid == static_cast<std::int64_t>(((calls * price) + per_calls - 1) / per_calls);
            for (const auto& [payee, part] : owners_change ? PayoutParts() : due) {
                holds = holds && std::abs(got[payee] - as_number(part)) <= std::ssize(portions);
            }
            REQUIRE(holds);
        }
    }
}

TEST_CASE("the messages of a meter key match their vector", "[contracts][meters]") {
    const PublicKey key{
        KeyAlgorithm::kEd25519,
        *from_hex("ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c")};
    const ChainId chain = *ChainId::from_bytes(Bytes(32, '\1'));
    const std::string meter = "M-0123456789abcdef01234567";
    CHECK(verify(key, total_message(chain, meter, 1500),
                 *from_hex("dda82e1edb0baa4ac52502fbc5415ac33644f8a8a316d63dc51b71ab6b7c8e6b"
                           "ddd0c251efb3ebf538f24e23ec8e9ecd4352c10778538528dce59baafea7f70c"))
              .has_value());
    CHECK(verify(key, pass_message(chain, meter, Bytes(32, '\2')),
                 *from_hex("c3c78d9dbb03db24b98a7c478e35175b0ff2d09b356e8df8e6cfe45e48dd54bb"
                           "fe0e29d83ce47fc3b684d058e6b50fff336c2f538d36ae46ed6e93c66dcf1e00"))
              .has_value());
}

TEST_CASE("the invariant finds a meter that does not add up", "[contracts][meters]") {
    World world;
    world.balance("OW2", "CNY", 200);
    wire::MeterRecord meter;
    meter.set_id("MT-1");
    meter.set_status(wire::METER_OPEN);
    meter.set_listing("L-1");
    meter.set_buyer("OW2");
    meter.set_seller("PC");
    meter.set_calls(1'000);
    meter.set_claimed(5);
    *meter.mutable_deposit() = make_money("CNY", Amount(200));
    *meter.mutable_paid() = make_money("CNY", Amount(1));
    store(world.state(), keys::call_offer("L-1"), offer_at(1, 5));
    debit(world.state(), "OW2", make_money("CNY", Amount(199)));
    store_meter(world.state(), meter);
    REQUIRE(whole_breach_of(world.state()).empty());

    const auto claim = [&](std::uint64_t calls, std::uint64_t paid) {
        return breach_of(world, [&](Overlay& overlay) {
            wire::MeterRecord after = meter;
            after.set_claimed(calls);
            *after.mutable_paid() = make_money("CNY", Amount(1 + paid));
            credit(overlay, "PC", "CNY", Amount(paid));
            store_meter(overlay, after);
        });
    };
    CHECK(claim(10, 1).empty());
    CHECK(claim(10, 2).starts_with("escrow_of_meters"));
    CHECK(claim(4, 0).starts_with("escrow_of_meters"));
    CHECK(breach_of(world, [](Overlay& overlay) {
              overlay.erase(keys::escrow("MT-1"));
              credit(overlay, "OW2", "CNY", Amount(199));
          }).starts_with("escrow_of_meters"));
    world.state().erase(keys::meter_of("PC", "MT-1"));
    CHECK(whole_breach_of(world.state()).find("escrow_of_meters") != std::string::npos);
}

}  // namespace
}  // namespace sanquan::contracts::testing
