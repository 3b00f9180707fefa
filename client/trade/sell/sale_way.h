// The node's answer about the steps between an asset and its sale, read once.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::trade {

// Basis points by organisation.
using OwnerShares = std::map<std::string, std::uint64_t>;

// In the API's own words, so that a later node may add more.
struct SaleAsset {
    std::string status;
    std::string stage;
    std::string level;
    std::string source_class;
    std::string access;
    std::string content;  // hexadecimal
    OwnerShares owners;

    [[nodiscard]] bool has_ended() const {
        return status == "ASSET_REFUSED" || status == "ASSET_CANCELLED";
    }
};

struct SaleStep {
    std::string name;
    std::string state;
    std::string refusal;  // its code
};

struct SaleWay {
    boost::json::object
        answer;  // with the sentences for people; empty until the file is registered
    std::uint64_t time_ms = 0;
    SaleAsset asset;
    std::vector<SaleStep> steps;
    std::string grant;
    std::uint64_t grant_until_ms = 0;  // the end of that grant, or the latest end of a new one
    OwnerShares dues;
    std::optional<std::vector<std::string>> exchanges;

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

bool is_withdrawn_status(std::string_view listing_status);

// Reads an answer of /v1/assets/{code}/steps.
SaleWay read_sale_way(boost::json::object answer);

}  // namespace sanquan::trade
