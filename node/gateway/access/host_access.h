// What a host reads on behalf of its sellers: only what concerns the assets that it delivers now. Any thread.
#pragma once

#include <string>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

bool is_host_of(const StateSnapshot& state, const Chain& chain, const wire::OrderRecord& order,
                const Viewer& viewer);

// The viewer's own organisation, followed by the sellers for which it hosts the asset.
std::vector<std::string> sellers_served(const LedgerService& ledger, const std::string& code,
                                        const Viewer& viewer);

// Whether this is a host's server, and the asset is neither hosted there nor its organisation's own business.
bool is_foreign_to_host(const LedgerService& ledger, const std::string& code, const Viewer& viewer);

}  // namespace sanquan::node
