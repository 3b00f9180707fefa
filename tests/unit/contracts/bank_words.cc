// Questions about BANK's custody account in CNY.
#include <algorithm>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

wire::LineMeaning meaning_of_line(const World& world, const std::string& number) {
    const Bytes key = keys::bank_line("CNY", "BANK", std::stoull(number));
    wire::LineMeaning meaning =
        load_existing<wire::BankLineRecord>(world.state(), key).entry().meaning();
    SANQUAN_ASSERT(exists(world.state(), keys::bank_waiting("CNY", "BANK", std::stoull(number))) ==
                   (meaning.kind() == wire::LINE_WAITING));
    return meaning;
}

std::string signed_surplus(const wire::Cover& cover) {
    const Amount shortfall = amount_of(cover.shortfall());
    return shortfall.is_zero() ? amount_of(cover.surplus()).to_string()
                               : "-" + shortfall.to_string();
}

}  // namespace

Vocabulary bank_words() {
    using Words = std::vector<std::string>;
    Vocabulary words;
    words.questions["surplus"] = [](const World& world, const Words&) {
        return signed_surplus(cover_of(world.state(), world.rules(), world.time(), "CNY"));
    };
    words.questions["line"] = [](const World& world, const Words& given) {
        return wire::LineKind_Name(meaning_of_line(world, given.at(0)).kind());
    };
    // The status, and the first byte of the account's digest.
    words.questions["payout"] = [](const World& world, const Words& given) {
        const auto payout =
            load_existing<wire::PayoutRecord>(world.state(), keys::payout(given.at(0)));
        return wire::PayoutStatus_Name(payout.status()) + "/" + payout.account().front();
    };
    // The surplus, the worst shortfall, and the day that was signed before.
    words.questions["bank_day"] = [](const World& world, const Words& given) {
        const auto day = static_cast<std::uint32_t>(std::stoul(given.at(0)));
        const auto result =
            load_existing<wire::BankDayRecord>(world.state(), keys::bank_day("CNY", "BANK", day));
        return signed_surplus(result.cover()) + "/" +
               amount_of(result.worst_shortfall()).to_string() + "/" +
               std::to_string(result.previous_day());
    };
    words.functions["way_back"] = [](const World& world, const Words& given) {
        return meaning_of_line(world, given.at(0)).payouts(0);
    };
    words.functions["both_payouts"] = [](const World&, const Words& given) {
        const auto [first, second] = std::minmax(given.at(0), given.at(1));
        return "payouts: ['" + first + "', '" + second + "']";
    };
    words.commands["production"] = [](World& world, const Words&) {
        world.set_profile(ChainProfile::kProduction);
    };
    return words;
}

}  // namespace sanquan::contracts::testing
