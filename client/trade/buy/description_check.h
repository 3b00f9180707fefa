// A fingerprint shows that a file is the registered one. These checks show whether it is also what its buyer was told.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/trade/buy/offer.h"
#include "client/trade/buy/order.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

struct DescriptionCheck {
    std::string statement;  // the signed inspection that the file was compared with, if any
    std::string promise;    // the same for a promise of columns
    bool has_compared_sample = false;
    std::vector<std::string> differences;  // in sentences
    // For the ledger, so it names nothing that is in the file. Empty unless a difference is proven.
    std::string complaint;
};

// Compares a file with a signed inspection. It reads nothing if that is null.
Result<DescriptionCheck> check_against_inspection(const Session& session,
                                                  const SignedInspection* stated,
                                                  const std::filesystem::path& file);

// Compares an order's file with its signed inspection and the offer's sample. A sample that cannot be had is a warning.
Result<DescriptionCheck> check_delivered_file(Buyer& buyer, const Offer& offer, const Order& order,
                                              const std::filesystem::path& file);

}  // namespace sanquan::trade
