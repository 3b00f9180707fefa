// What `provide` must know before it entrusts data.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/trade/ledger.h"

namespace sanquan::trade {

// The holder of each sector's running franchise; empty where several have one.
Result<std::map<std::string, std::string>> load_sector_platforms(Ledger& ledger);

// The member's datasets whose way is `entrusted`, in any state.
Result<std::vector<api::Provision>> load_entrusted(Ledger& ledger);

}  // namespace sanquan::trade
