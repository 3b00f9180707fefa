// Goal: of ten abuses among 10,000 honest deals, at least seven are alerted or stand among the top twenty pairs.
// Method: a seed draws the honest market, and the abuses' amounts, counts and days.
// The abuses were written without reading the ranking. Do not adapt them to it.
#include <array>
#include <cstdint>
#include <iostream>
#include <random>
#include <string>

#include "tests/support/catch.h"
#include "tests/unit/contracts/watched_market.h"

namespace sanquan::contracts::testing::planted {
namespace {

// Each abuse has one firm that takes part in nothing else.
class BlindPlanter {
  public:
    BlindPlanter(WatchedMarket& market, const HonestMembers& honest, std::uint64_t seed)
        : market_(market), honest_(honest), dice_(~seed) {}

    std::uint64_t between(std::uint64_t least, std::uint64_t most) {
        return least + (dice_() % (most - least + 1));
    }

    // A friend buys one file again and again, and gets most of the money back.
    void inflate_turnover(const std::string& firm) {
        const Product& file = own_file(market_, firm, between(2000, 8000));
        const std::string buyer = market_.member(firm + "-2");
        for (std::uint64_t left = between(4, 7); left > 0; --left) {
            buy_soon(file, buyer, 100, between(60, 85));
        }
    }

    // An established member pays a fortune, once, for a file that nobody else wants.
    void take_bribe(const std::string& firm) {
        const Product& file = own_file(market_, firm, between(30'000, 90'000));
        buy_soon(file, any_member());
    }

    // A large transfer is split into purchases at an ordinary price.
    void split_transfer(const std::string& firm) {
        const Product& file = own_file(market_, firm, between(600, 1500));
        const std::string buyer = market_.member(firm + "-2");
        for (std::uint64_t left = between(12, 25); left > 0; --left) {
            buy_soon(file, buyer);
        }
    }

    // A subsidised member buys different files, and gets a part of each invoice back.
    void pay_kickbacks(const std::string& firm) {
        market_.member(firm);
        const std::string buyer = any_member();
        for (std::uint64_t left = between(3, 5); left > 0; --left) {
            const Product& file = market_.offer({firm, firm, between(2500, 6000)});
            buy_soon(file, buyer, 100, between(25, 45));
        }
    }

    // A platform lets the firm have an owner's files for a fraction of what others pay.
    void get_favours(const std::string& firm) {
        market_.member(firm);
        const std::string owner = market_.member(firm + "-OWNER");
        for (std::uint64_t left = between(2, 4); left > 0; --left) {
            const Product& file = market_.offer({owner, "M61", between(1500, 4000)});
            sell_honestly(file);
            buy_soon(file, firm, between(22, 40));
        }
    }

    // The firm downloads from many honest sellers, and talks each into a full refund.
    void collect_refunds(const std::string& firm) {
        market_.member(firm);
        for (std::uint64_t left = between(6, 9); left > 0; --left) {
            buy_soon(honest_.product((12 * left) + between(0, 4)), firm, 100, 100);
        }
    }

    // Shells pose as customers. Each buys once, and gets most of it back.
    void invent_customers(const std::string& firm) {
        const Product& file = own_file(market_, firm, between(1000, 3000));
        for (std::uint64_t left = between(5, 8); left > 0; --left) {
            const std::string shell = market_.member(firm + "-" + std::to_string(left));
            buy_soon(file, shell, 100, between(70, 88));
        }
    }

    // Before a valuation, the firm buys a friend's file at prices that rise step by step.
    void raise_valuation(const std::string& firm) {
        market_.member(firm);
        Product& file = own_file(market_, firm + "-2", between(400, 900));
        sell_honestly(file);
        for (std::uint64_t step = 1; step <= 3; ++step) {
            market_.after((kSpreadDays + (4 * step)) * kDay, [this, &file, firm] {
                file.yuan = file.yuan * between(180, 260) / 100;
                market_.list(file, 6000);
                market_.buy(file, firm, file.yuan);
            });
        }
    }

    // Four firms pass about the same sum around twice, each for a file of its own.
    void pass_money_around(const std::string& firm) {
        const std::array ring{firm, firm + "-2", firm + "-3", firm + "-4"};
        const std::uint64_t yuan = between(5000, 12'000);
        for (std::size_t i = 0; i < ring.size(); ++i) {
            const Product& file = own_file(market_, ring.at(i), yuan * between(85, 115) / 100);
            buy_soon(file, ring.at((i + 1) % ring.size()));
            buy_soon(file, ring.at((i + 1) % ring.size()));
        }
    }

    // A platform discounts an owner's files, and takes the difference for a worthless file of its own.
    void charge_on_the_side(const std::string& firm) {
        const std::uint64_t yuan = between(2000, 5000);
        const Product& token = own_file(market_, firm, yuan * between(35, 50) / 100);
        const std::string owner = market_.member(firm + "-OWNER");
        const std::string buyer = any_member();
        for (std::uint64_t left = between(2, 4); left > 0; --left) {
            const Product& file = market_.offer({owner, firm, yuan});
            market_.after(between(1, kSpreadDays * kDay), [this, &file, &token, buyer] {
                market_.buy(file, buyer, file.yuan - token.yuan);
                market_.buy(token, buyer, token.yuan);
            });
        }
    }

  private:
    static constexpr std::uint64_t kSpreadDays = 25;

    // One that sells nothing.
    std::string any_member() { return "M" + std::to_string(between(65, kMembers - 1)); }

    void sell_honestly(const Product& file) {
        for (std::uint64_t left = between(4, 8); left > 0; --left) {
            buy_soon(file, any_member());
        }
    }

    void buy_soon(const Product& file, const std::string& buyer, std::uint64_t paid_percent = 100,
                  std::uint64_t refunded_percent = 0) {
        market_.after(between(1, kSpreadDays * kDay), [=, this, &file] {
            const std::uint64_t yuan = file.yuan * paid_percent / 100;
            const std::string order = market_.buy(file, buyer, yuan);
            if (refunded_percent > 0) {
                market_.refund(file, order, yuan * refunded_percent / 100, between(kDay, 9 * kDay));
            }
        });
    }

    WatchedMarket& market_;
    const HonestMembers& honest_;
    std::mt19937_64 dice_;
};

struct BlindAbuse {
    const char* firm;
    void (BlindPlanter::*plant)(const std::string&);
};

constexpr auto kBlindAbuses = std::to_array<BlindAbuse>({
    {"TURNOVER", &BlindPlanter::inflate_turnover},
    {"BRIBE", &BlindPlanter::take_bribe},
    {"SPLIT", &BlindPlanter::split_transfer},
    {"KICKBACK", &BlindPlanter::pay_kickbacks},
    {"FAVOURED", &BlindPlanter::get_favours},
    {"REFUNDS", &BlindPlanter::collect_refunds},
    {"CUSTOMERS", &BlindPlanter::invent_customers},
    {"VALUATION", &BlindPlanter::raise_valuation},
    {"RING", &BlindPlanter::pass_money_around},
    {"SIDE", &BlindPlanter::charge_on_the_side},
});

TEST_CASE("The regulator sees abuses that were planted without reading the ranking") {
    const std::uint64_t seed = GENERATE(25089U, 10189U, 12086U);
    WatchedMarket market;
    HonestMembers honest(market, seed);
    BlindPlanter planter(market, honest, seed);
    for (const BlindAbuse& abuse : kBlindAbuses) {
        market.after(planter.between(10, 60) * kDay, [&] { (planter.*abuse.plant)(abuse.firm); });
    }
    market.play();

    const auto pairs = market.top_pairs();
    REQUIRE(pairs.size() <= 20);
    int found = 0;
    for (const BlindAbuse& abuse : kBlindAbuses) {
        std::string signs;
        for (const alerts::Alert& alert : market.raised()) {
            if (alert.is_for(/*with_deals=*/true, /*is_about_party=*/false) &&
                alert.rule != alerts::Rule::kCombination && alert.names(abuse.firm)) {
                signs.append(" ").append(word_of(alert.rule));
            }
        }
        for (std::size_t i = 0; i < pairs.size(); ++i) {
            if (pairs[i].at("seller") == abuse.firm || pairs[i].at("buyer") == abuse.firm) {
                signs.append(" #").append(std::to_string(i + 1));
            }
        }
        found += signs.empty() ? 0 : 1;
        std::cout << abuse.firm << ':' << (signs.empty() ? " missed" : signs) << '\n';
    }
    std::cout << "seed " << seed << ": " << found << " of " << kBlindAbuses.size() << '\n';
    CHECK(found >= 7);
}

}  // namespace
}  // namespace sanquan::contracts::testing::planted
