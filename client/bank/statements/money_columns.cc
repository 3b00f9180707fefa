#include "client/bank/statements/money_columns.h"

#include <algorithm>
#include <map>

#include "client/bank/statements/cells.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: the whole file is read again for each combination.
constexpr std::size_t kRivalAmountsMax = 3;
constexpr std::size_t kRivalBalancesMax = 2;

using MoneyChoices = std::vector<std::map<Field, std::size_t>>;

void add_single_columns(const Layout& layout, Field field, MoneyChoices& choices) {
    for (const std::size_t column : layout.candidates(field)) {
        choices.push_back({{field, column}});
    }
}

MoneyChoices amount_choices(const Layout& layout) {
    const auto& credits = layout.candidates(Field::kCredit);
    const auto& debits = layout.candidates(Field::kDebit);
    MoneyChoices choices;
    if (!credits.empty() && !debits.empty()) {
        for (std::size_t i = 0; i < std::max(credits.size(), debits.size()); ++i) {
            choices.push_back({{Field::kCredit, credits[std::min(i, credits.size() - 1)]},
                               {Field::kDebit, debits[std::min(i, debits.size() - 1)]}});
        }
    }
    add_single_columns(layout, Field::kAmount, choices);
    return choices;
}

bool may_be_dated(const Layout& layout, const imports::SheetRow& row) {
    return has_digit(layout.text(row, Field::kDate) + layout.text(row, Field::kTime) +
                     layout.text(row, Field::kValueDate));
}

// Drops the choices under which the lines have only blanks, dashes and zeros. An empty choice leaves the layout as it is.
void keep_filled(MoneyChoices& choices, const Layout& layout,
                 std::span<const imports::SheetRow> rows) {
    const auto is_filled = [&](const auto& use) {
        return std::ranges::any_of(rows, [&](const imports::SheetRow& row) {
            return WrittenMoney(value_at(row, use.second)).number.find_first_not_of("0.,") !=
                       std::string::npos &&
                   may_be_dated(layout, row);
        });
    };
    std::erase_if(choices,
                  [&](const auto& choice) { return std::ranges::none_of(choice, is_filled); });
    if (choices.empty()) {
        choices.emplace_back();
    }
}

}  // namespace

std::vector<Layout> rival_layouts(const Layout& layout, std::span<const imports::SheetRow> rows) {
    MoneyChoices amounts = amount_choices(layout);
    keep_filled(amounts, layout, rows);
    amounts.resize(std::min(amounts.size(), kRivalAmountsMax));
    MoneyChoices balances;
    add_single_columns(layout, Field::kBalance, balances);
    add_single_columns(layout, Field::kDayBalance, balances);
    // A balance of zero is a balance.
    std::erase_if(balances, [&](const auto& choice) {
        return std::ranges::none_of(rows, [&](const imports::SheetRow& row) {
            return has_digit(value_at(row, choice.begin()->second));
        });
    });
    balances.resize(std::clamp<std::size_t>(balances.size(), 1, kRivalBalancesMax));
    // SECURITY: the available balance does not move when held money leaves, so it could hide a missing line.
    if (balances.size() > 1 &&
        mentions(plain_words(value_at(layout.header(), balances.back().begin()->second)),
                 {"可用", "available"})) {
        balances.pop_back();
    }
    std::vector<Layout> layouts;
    for (const auto& balance : balances) {
        for (const auto& amount : amounts) {
            Layout& rival = layouts.emplace_back(layout);
            rival.replace({Field::kAmount, Field::kCredit, Field::kDebit}, amount);
            rival.replace({Field::kBalance, Field::kDayBalance}, balance);
        }
    }
    return layouts;
}

}  // namespace sanquan::bank::statements
