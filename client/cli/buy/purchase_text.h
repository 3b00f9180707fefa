// What `buy` and `fetch` tell a buyer about the file and the next step.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "client/cli/buy/buyer_flags.h"
#include "client/trade/buy/purchase.h"

namespace sanquan::cli::buy {

struct PurchaseFlags : FileFlags, trade::PurchaseOptions {
    // Takes the place of the advice to buy again under a new reference.
    std::optional<std::string> again_advice;
    // The options of `renew` that its printed command must repeat.
    std::string renew_options = {};
};

// The output's size in bytes, and a line that tells people about it.
std::uint64_t output_size(const std::filesystem::path& file);
std::string output_line(const Context& context, const std::filesystem::path& file);

// What the buyer must know before the command signs anything.
std::string acceptance_notice(const Context& context, const PurchaseFlags& flags);
std::string sealed_notice(const Context& context);
std::string subscription_notice(const Context& context);

// Where the money is, what happens if the buyer does nothing, and the command that goes on.
std::string order_advice(Context& context, const PurchaseFlags& flags, const trade::Order& order);

// The complaint's command, its deadline, and the cost of silence.
std::string complaint_advice(Context& context, const PurchaseFlags& flags,
                             const trade::Order& order);

// The command that takes terms which are worse than the buyer expects.
std::string agreeing_advice(const Context& context, const PurchaseFlags& flags,
                            const trade::Offer& offer);

// The command that accepts an inspected file.
std::string acceptance_advice(const Context& context, const PurchaseFlags& flags,
                              const trade::Order& order);

// For a file that is not as described: how to complain, and how to accept it all the same.
std::string misdescription_advice(Context& context, const PurchaseFlags& flags,
                                  const trade::Order& order);

// For an open order that was placed without the fee for its first download.
std::string unpaid_fee_advice(const Context& context, const BuyerFlags& flags,
                              const trade::Order& order);

// What the buyer has, and how to buy again on purpose.
std::string already_bought_advice(const Context& context, const PurchaseFlags& flags,
                                  const api::OwnPurchase& own);

bool can_complain(Context& context, const trade::Order& order);
// For a delivered order whose time to complain has ended.
std::string too_late_advice(const Context& context, const BuyerFlags& flags,
                            const trade::Order& order);

}  // namespace sanquan::cli::buy
