// Describes who licenses which data to whom, and on what terms. Requirements are checked against
// this description, so they apply alike to an order, a direct grant and a use.
#pragma once

#include <string>
#include <vector>

#include "ledger/codec/operations_market.pb.h"

namespace sanquan::contracts {

struct Licensing {
    std::string asset;
    std::string seller;
    std::string buyer;
    wire::AgreementMode mode = wire::AUTHORISE_MODE;
    wire::Money price = {};
    std::vector<std::string> purposes = {};
    std::string place = {};  // where the data goes, besides the buyer's region
    // Both are empty for a licence that was granted directly.
    std::string listing = {};
    std::string order = {};
};

}  // namespace sanquan::contracts
