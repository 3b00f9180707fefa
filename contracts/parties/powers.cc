#include "contracts/parties/powers.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "contracts/core/operation_rows.h"
#include "contracts/core/rows.h"

namespace sanquan::contracts {
namespace power {
namespace {

#define SANQUAN_OPERATION(Message, field, rule, since, journal, weight, surcharge, quota, frozen, \
                          powers, ...)                                                            \
    constexpr Powers in_row(const wire::Message& /*message*/) { return powers; }
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION

using Named = std::pair<std::string_view, Powers>;

constexpr auto kWords = std::to_array<Named>({{"read", kRead},
                                              {"spend", kSpend},
                                              {"sell", kSell},
                                              {"publish", kPublish},
                                              {"payout", kPayout},
                                              {"decide", kDecide},
                                              {"administer", kAdminister}});

// The forms of everyday trade, and those whose signers would suggest the wrong power.
constexpr auto kForms = std::to_array<Named>({
    {"collection-day", kSell | kPublish | kDecide},
    {"consent", kSell},
    {"consent-withdrawal", kSell | kDecide},
    {"copy-consent", kSell},
    {"data-offer", kSell | kDecide},
    {"data-request", kSpend},
    {"data-unavailable", kSell | kDecide},
    {"deletion-certificate", kSpend | kSell},
    {"deposit-notice", kSpend | kPayout},
    {"dispute-appeal", kSpend | kSell},
    {"dispute-evidence", kSpend | kSell},
    {"exchange-tariff", kAdminister},
    {"export-declaration", kSell},
    {"file-consent", kSell},
    {"incident", kSell | kDecide},
    {"membership-request", kSpend | kSell},
    {"officer-acceptance", kSell | kDecide},
    {"public-listing", kSell},
    {"sample-consent", kSell},
    {"sealed-consent", kSell},
    {"sealed-offer", kSell},
    {"withdrawal-request", kPayout},
});

// A network may have its own form under the name of these later defaults.
constexpr auto kLaterForms = std::to_array<Named>({
    {"api-route", kSell},
    {"application-answer", kSell},
    {"column-promise", kSell},
    {"copy-deletion", kSpend | kSell},
    {"data-application", kSpend},
    {"data-inspection", kSell | kPublish | kDecide},
    {"delivery-consent", kSell},
    {"hosting-consent", kSell},
    {"provision", kSell},
    {"single-share", kSell},
});

// The words of ledger/model/actors.def for somebody who signs in its own affairs.
constexpr auto kParties = std::to_array<std::string_view>(
    {"public", "member", "exchange-member", "asset-owner", "data-user", "subject", "owner",
     "operator", "licensee", "seller", "buyer", "party"});

bool names_party(std::string_view actor) {
    const std::string joined = "+" + std::string(actor) + "+";
    return std::ranges::any_of(kParties, [&](std::string_view word) {
        return joined.find("+" + std::string(word) + "+") != std::string::npos;
    });
}

}  // namespace
}  // namespace power

Powers powers_of(const wire::TeamKeyRecord& key) {
    Powers powers = power::kRead;
    for (const int value : key.powers()) {
        powers |= value == wire::POWER_ADMINISTER ? power::kAll : power::of(value);
    }
    return powers;
}

std::string power_words(Powers powers, const std::string& separator) {
    std::string words;
    for (const auto& [word, one] : power::kWords) {
        if ((powers & one) != 0) {
            words.append(words.empty() ? "" : separator).append(word);
        }
    }
    return words;
}

Powers listed_powers(const wire::Operation& operation) {
    const Powers row = visit_message(operation, power::kAdminister,
                                     [](const auto& message) { return power::in_row(message); });
    if (!operation.has_close_meter()) {
        return row;
    }
    // Only a seller can say that all is claimed.
    return row & (operation.close_meter().all_claimed() ? ~power::kSpend : power::kSpend);
}

Powers powers_for_form(const std::string& form, const ReadView& view, Height height) {
    const auto* known = std::ranges::find(power::kForms, form, &power::Named::first);
    if (known != power::kForms.end()) {
        return known->second;
    }
    const auto* later = std::ranges::find(power::kLaterForms, form, &power::Named::first);
    if (later != power::kLaterForms.end() &&
        find_default(view, height, kFormTable, form) != nullptr &&
        !is_own_form(view, height, form)) {
        return later->second;
    }
    // SECURITY: a network can enact forms, and nobody knows to what they bind a party that signs them.
    const auto row = find_row(view, height, kFormTable, form);
    return !row || std::ranges::any_of(row->form().signers(), power::names_party)
               ? power::kAdminister
               : power::kDecide;
}

}  // namespace sanquan::contracts
