// The options that the buyer's commands share.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "client/support/directory.h"
#include "client/trade/buy/purchase.h"
#include "client/trade/buy/receive.h"

namespace sanquan::cli::buy {

struct BuyerFlags {
    std::string as;
    std::chrono::milliseconds patience{30'000};
    bool yes = false;
    bool admits_visitors = false;  // the command works without --as
};

// Of `buy`, `fetch` and `renew`.
struct FileFlags : BuyerFlags {
    std::string max_price_text;
};

void add_file_flags(Subcommand& command, const Context& context, FileFlags& flags,
                    trade::ReceiveOptions& options, std::string& purpose);
void add_order_flags(Subcommand& command, const Context& context, trade::PurchaseOptions& options);
// An option that takes a time such as 30s.
void add_duration_flag(Subcommand& command, const std::string& name, const std::string& about,
                       std::chrono::milliseconds& value);

// Nothing for an option that was left out; kBadAmount.
Result<std::optional<TypedMoney>> parse_money_flag(const Context& context, const std::string& text);

// The reverse, for a printed command: "1250.00:CNY".
std::string money_flag_text(const Context& context, const wire::Money& money);

// How a printed command begins: the program, and the profile unless that is the current folder.
std::string program_words(const Context& context);

}  // namespace sanquan::cli::buy
