// `sanquan provide`, and the three things that it does. Main thread.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/sell/sale_flags.h"
#include "client/cli/shell/command.h"
#include "client/trade/publish/seller_ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

struct ProvideFlags {
    std::vector<std::string> files;
    std::string table;
    std::string encoding;
    std::string sheet;
    std::string as;
    std::vector<std::string> also;
    TypedOptions values;
    std::string withdraw;
    std::string party;
    std::string reason;
    std::string term;
    std::string successor;      // `approve --from`: only the data that this platform takes over
    std::function<bool()> ask;  // takes the place of the usual question
    bool entrusts = false;
    bool withdraws_all = false;
    bool lists_received = false;
    bool is_open = false;
    bool is_on_application = false;
    bool promises_columns = false;
    bool lists = false;
    bool packs = false;
    bool wait = false;
    bool yes = false;
    bool dry_run = false;
    bool again = false;
};

void add_provide_command(Subcommand& app, Context& context);
Status run_provide(Context& context, const ProvideFlags& flags);

Status provide_files(Context& context, const trade::SellerLedger& own, trade::SellingParty party,
                     const ProvideFlags& flags);
Status withdraw_provision(Context& context, trade::Ledger& ledger, const ProvideFlags& flags);
Status withdraw_entrusted(Context& context, trade::Ledger& ledger, const ProvideFlags& flags);
Status list_provisions(Context& context, trade::Ledger& ledger, const ProvideFlags& flags);

}  // namespace sanquan::cli
