// The ledger for a command that may run on the seller's server, where there is only a delivery key. Main thread.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/support/session.h"
#include "client/trade/ledger.h"

namespace sanquan::trade {

struct SellerLedger {
    std::unique_ptr<Ledger> ledger;
    std::filesystem::path folder;  // of the delivery service
    bool is_server = false;        // the delivery key signs
};

// `as` is an alias or an id. kNoSigningKey if the profile has neither kind of key.
Result<SellerLedger> connect_seller_ledger(Session& session, const std::string& as);

// Unless `order` is empty, each edition says whether that order includes it.
Result<std::vector<api::Edition>> load_every_edition(Ledger& ledger, const std::string& asset,
                                                     const std::string& order);

}  // namespace sanquan::trade
