// What a returning customer is told: changed terms, its running licence, the plans on sale, and how to renew.
#pragma once

#include <string>

#include "client/cli/buy/purchase_text.h"
#include "client/cli/shell/command.h"
#include "client/trade/buy/holding.h"
#include "client/trade/buy/offer.h"

namespace sanquan::cli::buy {

// Whole lines. They are empty unless the offer has other terms than the buyer expects, or the buyer holds a licence.
std::string changed_terms_text(const Context& context, const trade::Offer& offer);
std::string running_licence_text(const Context& context, const trade::Offer& offer);

// When the holding ends, and the uses that it has left.
std::string holding_sentence(const Context& context, const trade::Holding& holding);

std::string renew_command(const Context& context, const std::string& as, const trade::Offer& offer,
                          bool names_plan, bool names_price);

// The command that renews, or one for each plan. Empty if the buyer cannot renew, or has just done so.
std::string renewal_advice(const Context& context, trade::Buyer& buyer, const BuyerFlags& flags,
                           const std::string& asset);
Status with_renewal_advice(const Context& context, trade::Buyer& buyer, const BuyerFlags& flags,
                           const std::string& asset, const Error& error);

// The commands that buy the other plans.
std::string after_trial_advice(const Context& context, trade::Buyer& buyer,
                               const PurchaseFlags& flags, const std::string& asset);

// The adviser's words for the obstacles of folders and renewals.
std::string holding_advice(const Context& context, trade::BuyObstacle obstacle,
                           const trade::ObstacleFacts& facts, const std::string& as);

}  // namespace sanquan::cli::buy
