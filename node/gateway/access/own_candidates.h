// Narrows a page to the records that can concern its reader. The rules of access still decide on each of them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/gateway/access/viewer.h"
#include "node/index/candidates.h"

namespace sanquan::node {

// The orders with an open complaint about the delivery or the deposit.
std::vector<IdList> disputed_orders(Candidates& candidates);

// Keeps the orders or negotiations that the viewer may be able to read, and only those of `asset` if one is given.
Status keep_own_trades(Candidates& candidates, const LedgerService& ledger, ByteView table,
                       const Viewer& viewer, const std::optional<std::string>& asset = {});

// Keeps the grants that the viewer may be able to read.
Status keep_own_grants(Candidates& candidates, const LedgerService& ledger, const Viewer& viewer);

// Keeps the holders of `asset` that can be customers of one of `sellers`.
void keep_own_customers(Candidates& candidates, const std::string& asset,
                        const std::vector<std::string>& sellers);

// Keeps the assets that `seller` owns or has a right to.
void keep_sellers_assets(Candidates& candidates, const std::string& seller);

// Keeps the assets on which `office` may have to decide now or soon.
Status keep_office_cases(Candidates& candidates, const LedgerService& ledger, const Call& call,
                         const std::string& office);

}  // namespace sanquan::node
