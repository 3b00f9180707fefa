// The node's answer about the steps between an asset and its sale, read once.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "client/api/answers.h"

namespace sanquan::trade {

// Basis points by organisation.
using OwnerShares = std::map<std::string, std::uint64_t>;

struct SaleWay {
    api::AssetSteps answer;  // with the sentences for people; empty until the file is registered
    std::uint64_t time_ms = 0;
    api::AssetRecord asset;
    OwnerShares owners;
    std::string grant;
    std::uint64_t grant_until_ms = 0;  // the end of that grant, or the latest end of a new one
    OwnerShares dues;

    std::string listing;  // open, or on its way
    bool on_sale = false;
    std::string unsellable;    // a listing that must make way, because nobody can buy it
    std::string withdrawn;     // the sale's last listing, if somebody has ended it
    std::string last_listing;  // the seller's newest, in any state

    // A step that the node does not name counts as done.
    [[nodiscard]] bool is_done(std::string_view step) const;
    [[nodiscard]] bool is_ready(std::string_view step) const;
    // Whether the ledger would refuse one of the steps even after the earlier ones.
    [[nodiscard]] bool is_blocked() const;
    // The same without the delivery, which the owners can make possible.
    [[nodiscard]] bool leads_nowhere() const;
};

bool is_ended_asset(const api::AssetRecord& asset);
bool is_withdrawn_status(std::string_view listing_status);

// The node's answer, with steps that this program has rewritten.
api::AssetSteps with_steps(const api::AssetSteps& answer, boost::json::array steps);

// Reads an answer of /v1/assets/{code}/steps.
SaleWay read_sale_way(const api::AssetSteps& answer);

}  // namespace sanquan::trade
