// The operations that end a provision, or one party's access to it.
#pragma once

#include <string>
#include <vector>

#include "client/trade/ledger.h"

namespace sanquan::trade {

struct ProvisionWithdrawal {
    std::string asset;
    std::string party;  // empty: the whole dataset
    std::string reason;
};

// Empty if it was withdrawn before. kNotFound if there never was anything to withdraw.
Result<std::vector<wire::Operation>> plan_withdrawal(const Session& session, Ledger& ledger,
                                                     const ProvisionWithdrawal& request);

}  // namespace sanquan::trade
