#include "client/cli/buy/terminal_buyer.h"

#include <iostream>

#include "client/cli/buy/command_adviser.h"
#include "client/cli/shell/confirm.h"

namespace sanquan::cli::buy {

Status run_as_buyer(Context& context, const BuyerFlags& flags,
                    const std::function<Status(trade::Buyer&)>& steps) {
    SANQUAN_TRY_ASSIGN(const auto ledger,
                       flags.admits_visitors&& flags.as.empty()
                           ? trade::visit_ledger(context, flags.patience)
                           : trade::connect_ledger(context, flags.as, flags.patience));
    const auto link = trade::make_seller_link();
    const CommandAdviser adviser(context, flags.as, ledger->member().id);
    trade::Buyer buyer{context, *ledger, *link, machine_time(), adviser, flags.patience};
    return steps(buyer);
}

void tell(const Context& context, const std::string& text) {
    if (!context.json) {
        std::cerr << text << '\n';
    }
}

Status confirm(const Context& context, const BuyerFlags& flags, const std::string& question) {
    if (context.has_open_match && !can_ask(context)) {
        return refuse_open_match(context);
    }
    return flags.yes || !can_ask(context) || ask_yes(question)
               ? Status()
               : fail(Code::kNotConfirmed,
                      context.say("answer y, or add --yes", "请回答 y，或加上 --yes"));
}

}  // namespace sanquan::cli::buy
