// What `call` and `proxy` share: their options, the terms that they show, and the question before they buy.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "client/cli/buy/buyer_flags.h"
#include "client/cli/shell/command.h"
#include "client/trade/call/caller.h"
#include "client/trade/call/meter_supply.h"

namespace sanquan::cli::call {

struct CallFlags : buy::BuyerFlags, trade::CallOptions {
    std::string listing;
    std::string limit_text;
};

void add_call_flags(Subcommand& command, const Context& context, CallFlags& flags);

// The terms, the routes, and what the buyer risks.
std::string listing_text(const Context& context, const trade::Offer& offer);

class CallDialogue final : public trade::CallListener {
  public:
    CallDialogue(const Context& context, const CallFlags& flags)
        : context_(context), flags_(flags) {}

    void on_terms(const trade::Offer& offer) override;
    Status confirm_calls(const trade::Offer& offer, const TypedMoney& limit) override;
    void on_meter_opened(const std::string& meter, std::uint64_t calls) override;

  private:
    const Context& context_;
    const CallFlags& flags_;
};

// What is left of the order's deposit, and the command that complains about it; empty if there is none.
std::string deposit_advice(const Context& context, const trade::Order& order,
                           const std::string& as);

// Caller::open, which also says how to agree if the listing's successor is dearer.
Result<std::unique_ptr<trade::Caller>> open_caller(const Context& context, trade::Buyer& buyer,
                                                   const CallFlags& flags,
                                                   const trade::Offer& offer,
                                                   CallDialogue& dialogue);

}  // namespace sanquan::cli::call
