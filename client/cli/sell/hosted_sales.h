// `sanquan sell --host`: once a file is listed, the seller's host gets the right to deliver it, and its bytes. Main thread.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

struct HostedSales {
    std::string host;                   // empty: the run has no --host
    std::set<std::string> assets = {};  // that this run has uploaded
};

// kNotAHost unless `name` is empty or offers hosting.
Result<HostedSales> choose_host(Context& context, const std::string& name);

// Hands over the listed files that `hosted` lacks. It can be repeated after a failure.
Status hand_to_host(Context& context, trade::Ledger& ledger, const std::vector<trade::Sale>& sales,
                    HostedSales& hosted);

}  // namespace sanquan::cli
