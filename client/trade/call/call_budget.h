// What a profile remembers of one listing: the limit, what was spent, and the secret behind its meters.
//
// The folder is PROFILE/calls/BUYER/LISTING. Hold its lock from reading to writing.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "client/support/session.h"
#include "client/trade/buy/buyer.h"
#include "ledger/base/amount.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::trade {

constexpr const char* kBudgetLockName = "books.lock";
constexpr const char* kWindowName = "tally";

struct CallBudget {
    Bytes secret;
    std::string currency;  // of the limit; empty while there is none
    Amount limit;
    std::string reference;                   // of the order that the next meter rests on
    std::map<std::string, Amount> licences;  // their prices, by reference
    std::uint64_t number = 0;                // of the latest meter; 0 before the first
    std::string meter;                       // its id
    std::string meter_order_reference;
    Amount spent;  // by the meters before it
    std::uint64_t previous_claimed = 0;

    // What the limit leaves after the licences, the earlier meters and `more`.
    [[nodiscard]] Amount left_after(Amount more) const;
    [[nodiscard]] Result<Amount> committed() const;
    // Both follow from the secret, so a command that is killed while it opens a meter finds that meter again.
    [[nodiscard]] std::string reference_of_meter(std::uint64_t which) const;
    [[nodiscard]] Result<SigningKey> key_of_meter(const Chain& chain, std::uint64_t which) const;
};

// The folder of all of a buyer's listings, and that of one. Neither is created.
std::filesystem::path calls_folder(const Session& session, const std::string& buyer);
Result<std::filesystem::path> budget_folder(const Session& session, const std::string& buyer,
                                            const std::string& listing);

// A new budget with a fresh secret, if the folder has none. kIo.
Result<CallBudget> load_budget(const Buyer& buyer, const std::filesystem::path& folder);
Status save_budget(const std::filesystem::path& folder, const CallBudget& budget);

}  // namespace sanquan::trade
